# SPDX-License-Identifier: Apache-2.0
# One test a source file of cli/, in alphabetical order.
assay_test(NAME args SOURCES test_args.c LIBS assay_cli)
assay_test(NAME cells SOURCES test_cells.c LIBS assay_cli)
assay_test(NAME commands SOURCES test_commands.c LIBS assay_cli)
assay_test(NAME diag SOURCES test_diag.c LIBS assay_cli)
assay_test(NAME fields SOURCES test_fields.c LIBS assay_cli)
assay_test(NAME input SOURCES test_input.c listen.c listen.h LIBS assay_cli)
assay_test(NAME interrupt SOURCES test_interrupt.c LIBS assay_cli)
assay_test(NAME json SOURCES test_json.c LIBS assay_cli)
assay_test(NAME manifest SOURCES test_manifest.c LIBS assay_cli)
assay_test(NAME number_options SOURCES test_number_options.c listen.c listen.h
  LIBS assay_cli)
assay_test(NAME record_builder SOURCES test_record_builder.c listen.c listen.h
  LIBS assay_cli)
assay_test(NAME render_brief
  SOURCES test_render_brief.c sample_chain.c sample_chain.h LIBS assay_cli)
assay_test(NAME render_dot SOURCES test_render_dot.c sample_chain.c sample_chain.h
  LIBS assay_cli)
assay_test(NAME render_json
  SOURCES test_render_json.c sample_chain.c sample_chain.h LIBS assay_cli)
assay_test(NAME render_tree
  SOURCES test_render_tree.c sample_chain.c sample_chain.h LIBS assay_cli)
assay_test(NAME report SOURCES test_report.c listen.c listen.h LIBS assay_cli)
assay_test(NAME scratch SOURCES test_scratch.c LIBS assay_cli assay_folders)
