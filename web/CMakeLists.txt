# SPDX-License-Identifier: Apache-2.0
# What both programs show to readers: JSON, feeds, pages. One line a file, in
# alphabetical order.
set(ASSAY_WEB_SOURCES
  api/api.c
  api/api.h
  api/atom.c
  api/call.c
  api/call.h
  api/captures.c
  api/changes.c
  api/claims.c
  api/records.c
  api/reviews.c
  api/routes.h
  api/search.c
  api/teams.c
  assets.c
  assets.h
  desk/call.c
  desk/call.h
  desk/child.c
  desk/child.h
  desk/desk.c
  desk/desk.h
  desk/entries.c
  desk/entries.h
  desk/finding.c
  desk/finding.h
  desk/joining.c
  desk/joining.h
  desk/overview.c
  desk/overview.h
  desk/preparing.c
  desk/preparing.h
  desk/reading.c
  desk/reading.h
  desk/saving.c
  desk/saving.h
  desk/seats.c
  desk/seats.h
  desk/session.c
  desk/session.h
  desk/writing.c
  desk/writing.h
  exchange.c
  exchange.h
  formats/check.c
  formats/check.h
  formats/claimreview.c
  formats/claimreview.h
  html/bundle.c
  html/bundle.h
  html/finding.c
  html/finding.h
  html/html.c
  html/html.h
  html/layout.c
  html/layout.h
  html/messages.c
  html/messages.h
  html/value.c
  html/value.h
  json/chain.c
  json/chain.h
  json/doc.c
  json/doc.h
  json/fields.c
  json/fields.h
  json/hits.c
  json/hits.h
  json/record.c
  json/record.h
  json/team.c
  json/team.h
  json/waiting.c
  json/waiting.h
  pages/answer.c
  pages/answer.h
  pages/card.c
  pages/card.h
  pages/citations.c
  pages/citations.h
  pages/claim.c
  pages/claim.h
  pages/file.c
  pages/file.h
  pages/front.c
  pages/front.h
  pages/history.c
  pages/history.h
  pages/hits.c
  pages/hits.h
  pages/lists.c
  pages/lists.h
  pages/objections.c
  pages/objections.h
  pages/parts.c
  pages/parts.h
  pages/places.c
  pages/places.h
  pages/related.c
  pages/related.h
  pages/report.c
  pages/report.h
  pages/saved.c
  pages/saved.h
  pages/search.c
  pages/search.h
  pages/sources.c
  pages/sources.h
  pages/team.c
  pages/team.h
  pages/tools.c
  pages/tools.h
  pages/verdict_walk.c
  pages/verdict_walk.h
  pages/verdicts.c
  pages/verdicts.h
  problem.c
  problem.h
  query.c
  query.h
  room/choice.h
  room/choice_records.c
  room/choice_teams.c
  room/domain.c
  room/domain.h
  room/passage.c
  room/passage.h
  room/proof.c
  room/proof.h
  room/reports.c
  room/reports.h
  room/room.h
  room/search.c
  room/search.h
  room/visit.c
  room/visit.h
  site/answer.c
  site/answer.h
  site/crawl.c
  site/crawl.h
  site/folder.c
  site/folder.h
  site/paths.c
  site/paths.h
  words.c
  words.h
)

# The files of assets/ are built in, so that a program needs nothing beside it.
file(GLOB_RECURSE assets CONFIGURE_DEPENDS assets/*)
set(embed "${PROJECT_SOURCE_DIR}/cmake/AssayEmbed.cmake")
add_custom_command(OUTPUT asset_bytes.c
  COMMAND "${CMAKE_COMMAND}" -D "FOLDER=${CMAKE_CURRENT_SOURCE_DIR}/assets"
    -D "FILES=${assets}" -D OUTPUT=asset_bytes.c -P "${embed}"
  DEPENDS ${assets} "${embed}" VERBATIM)
add_library(assay_assets STATIC asset_bytes.c)
target_include_directories(assay_assets PRIVATE "${PROJECT_SOURCE_DIR}")
set_target_properties(assay_assets PROPERTIES
  EXPORT_COMPILE_COMMANDS OFF C_CLANG_TIDY "")

add_library(assay_web STATIC ${ASSAY_WEB_SOURCES})
target_link_libraries(assay_web
  PRIVATE assay_options assay_assets
  PUBLIC assay_search assay_store assay_protocol PkgConfig::JANSSON)
