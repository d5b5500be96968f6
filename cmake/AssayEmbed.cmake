# SPDX-License-Identifier: Apache-2.0
# A script: writes FILES, which lie below FOLDER, to OUTPUT as the table of
# web/assets.h. The assembler reads the files; their hashes make a compiler
# cache notice a change. The paths in ENTRIES are read from the folder BUNDLED.
cmake_minimum_required(VERSION 4.4)

set(source "#include \"web/assets.h\"\n")
set(rows "")
set(number 0)
foreach(file IN LISTS FILES)
  math(EXPR number "${number} + 1")
  set(name "web_asset_${number}")
  file(RELATIVE_PATH path "${FOLDER}" "${file}")
  if(path IN_LIST ENTRIES)
    set(file "${BUNDLED}/${path}")
  endif()
  file(SIZE "${file}" size)
  file(SHA256 "${file}" hash)
  string(APPEND source
    "__asm__(\".pushsection .rodata\\n${name}: .incbin \\\"${file}\\\"\\n\"\n"
    "        \".byte 0\\n.popsection\");\n"
    "extern const uint8_t ${name}[];\n")
  string(APPEND rows
    "    {\"${path}\", {.data = ${name}, .len = ${size}}, \"${hash}\"},\n")
endforeach()
file(WRITE "${OUTPUT}"
  "${source}const struct web_asset web_assets[] = {\n${rows}    {0}};\n")
