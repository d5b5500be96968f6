/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each module becomes a function that returns its exports. The input is built
 * into the program, so a module of another form is a bug.
 */
#include "bundle.h"

#include "../assets.h"
#include "protocol/check.h"

#include <stdio.h>

#define MODULES_MAX 128
#define PATH_SIZE 256

struct bundle {
    struct assay_buffer *out;
    const struct web_asset *modules[MODULES_MAX];
    size_t count;
    struct assay_buffer exports; /* Of the module at hand. */
};

static void add(struct assay_buffer *out, const char *text)
{
    assay_buffer_add(out, assay_bytes_of(text));
}

static void add_part(struct assay_buffer *out, const char *text, size_t len)
{
    assay_buffer_add(out, (struct assay_bytes){(const uint8_t *)text, len});
}

static bool skip(const char **at, const char *word)
{
    bool is_there = strncmp(*at, word, strlen(word)) == 0;

    *at += is_there ? strlen(word) : 0;
    return is_there;
}

/* Writes the call that loads a module, and queues the module. */
static void add_load(struct bundle *bundle, const char *path)
{
    const struct web_asset *module = web_asset_find(path);
    size_t index = 0;

    while (index < bundle->count && bundle->modules[index] != module) {
        index++;
    }
    ASSAY_CHECK(module != NULL && index < MODULES_MAX);
    bundle->modules[index] = module;
    bundle->count += index == bundle->count;
    add(bundle->out, "$load(\"");
    add(bundle->out, path);
    add(bundle->out, "\")");
}

/* Takes a relative path up to its closing quotation mark. */
static void resolve(const char *base, const char **at, char path_out[PATH_SIZE])
{
    size_t base_len = strlen(base);

    (void)skip(at, "./");
    do {
        ASSAY_CHECK(base_len > 0);
        while (--base_len > 0 && base[base_len - 1] != '/') {
        }
    } while (skip(at, "../"));
    size_t len = strcspn(*at, "\"");
    (void)snprintf(path_out, PATH_SIZE, "%.*s%.*s", (int)base_len, base,
                   (int)len, *at);
    *at += len + 1;
}

static void rewrite_import(struct bundle *bundle, const char *base,
                           const char **at)
{
    const char *from = strstr(*at, " from ");
    const char *rest = from;
    char path[PATH_SIZE];

    /* A library's comment may have an example that imports a package. */
    if (from == NULL || !skip(&rest, " from \"") || *rest != '.') {
        add(bundle->out, "import ");
        return;
    }
    (void)skip(at, "* as ");
    add(bundle->out, "const ");
    add_part(bundle->out, *at, (size_t)(from - *at));
    add(bundle->out, " = ");
    resolve(base, &rest, path);
    add_load(bundle, path);
    *at = rest;
}

static void rewrite_export(struct bundle *bundle, const char **at)
{
    const char *name = *at;
    size_t len = 0;

    if (skip(at, "default ")) {
        return;
    }
    if (skip(&name, "{")) {
        len = strcspn(name, "}");
        *at = name + len + 1;
        while (strchr(", \n", name[len - 1]) != NULL) {
            len--;
        }
    } else {
        (void)skip(&name, "async ");
        name += strcspn(name, " ");
        len = 1 + strcspn(name + 1, " (");
    }
    add_part(&bundle->exports, name, len);
    add(&bundle->exports, ",");
}

static void add_module(struct bundle *bundle, const struct web_asset *module)
{
    const char *at = (const char *)module->bytes.data; /* Ends in a zero. */

    /* These would change where the page's parser ends the script. */
    ASSAY_CHECK(strstr(at, "</script") == NULL && strstr(at, "<!--") == NULL);
    bundle->exports.len = 0;
    add(bundle->out, "\n\"");
    add(bundle->out, module->path);
    add(bundle->out, "\"() {\n");
    while (*at != '\0') {
        if (skip(&at, "import ")) {
            rewrite_import(bundle, module->path, &at);
        } else if (skip(&at, "export ")) {
            rewrite_export(bundle, &at);
        } else if (skip(&at, "//# sourceMappingURL")) {
            at += strcspn(at, "\n");
        }
        size_t len = strcspn(at, "\n");
        add_part(bundle->out, at, len);
        add(bundle->out, "\n");
        at += len + (at[len] == '\n');
    }
    add(bundle->out, "return {");
    assay_buffer_add(bundle->out, assay_buffer_bytes(&bundle->exports));
    add(bundle->out, " };\n},\n");
}

void web_bundle(const char *path, struct assay_buffer *out)
{
    struct bundle bundle = {.out = out};

    add(out, "\nconst $loaded = {};\n"
             "const $load = (path) => ($loaded[path] ?\?= $modules[path]());\n"
             "const $start = () => ");
    add_load(&bundle, path);
    add(out, ";\nconst $modules = {\n");
    add_module(&bundle, bundle.modules[0]);
    struct assay_buffer exports = bundle.exports;
    bundle.exports = (struct assay_buffer){0};
    for (size_t i = 1; i < bundle.count; i++) {
        add_module(&bundle, bundle.modules[i]);
    }
    add(out, "};\nexport const {");
    assay_buffer_add(out, assay_buffer_bytes(&exports));
    add(out, " } = $start();\n");
    assay_buffer_clear_for(&exports, out);
    assay_buffer_clear_for(&bundle.exports, out);
}
