/* SPDX-License-Identifier: Apache-2.0 */
/*
 * site_files.h - what a room has beside its pages: the files of its look, the
 * pictures of link previews, sitemaps, robots.txt and a static 404.html.
 */
#ifndef ASSAY_WEB_PAGES_SITE_FILES_H
#define ASSAY_WEB_PAGES_SITE_FILES_H

#include "../html/layout.h"

/* Owners of static sites often have their own files of these names. Ours have
 * the mark. */
#define WEB_ROBOTS_FILE "robots.txt"
#define WEB_SITEMAP_FILE "sitemap.xml"
#define WEB_MISSING_FILE "404.html"
#define WEB_SITE_FILE_MARK "Made by Assay."

/* False if the page's path is no such file. */
bool web_site_file(struct web_page *page);

#endif
