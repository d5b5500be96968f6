/* SPDX-License-Identifier: Apache-2.0 */
/* One value of a configuration: from text into its field. */
#include "config_internal.h"
#include "formats/input/size.h"

#include "formats/text/characters.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "system/array.h"
#include "system/proxy.h"
#include "system/smtp.h"
#include "workflow/conditions.h"

#include <inttypes.h>

/* How much of a bad value is shown again. */
#define SHOWN_MAX 72

/* Says in the fault's text that a value breaks a rule; ASSAY_E_MALFORMED. */
static enum assay_err refuse(struct node_config_fault *fault_out,
                             struct assay_bytes value, const char *rule)
{
    int len = (int)(value.len < SHOWN_MAX ? value.len : SHOWN_MAX);
    const char *shown = value.len == 0 ? "" : (const char *)value.data;

    (void)snprintf(fault_out->text, sizeof(fault_out->text), "\"%.*s%s\" %s",
                   len, shown, value.len > SHOWN_MAX ? "..." : "", rule);
    return ASSAY_E_MALFORMED;
}

static enum assay_err set_number(const struct node_config_key *key,
                                 struct assay_bytes text, uint64_t *field,
                                 struct node_config_fault *fault_out)
{
    uint64_t number = 0;
    bool is_read = key->kind == NODE_CONFIG_SIZE
                       ? fmt_size_read(text, &number)
                       : fmt_chars_number(text, FMT_DIGITS_MAX, &number);

    if (!is_read) {
        return refuse(
            fault_out, text,
            key->kind == NODE_CONFIG_SIZE
                ? "must be a number of bytes, such as 512K, 64M or 10G"
                : "must be a number");
    }
    if (number < key->min || number > key->max) {
        char rule[96];

        (void)snprintf(rule, sizeof(rule),
                       "must be from %" PRIu64 " to %" PRIu64, key->min,
                       key->max);
        return refuse(fault_out, text, rule);
    }
    *field = number;
    return ASSAY_OK;
}

static enum assay_err set_word(const struct node_config_key *key,
                               struct assay_bytes text, uint64_t *field,
                               struct node_config_fault *fault_out)
{
    char rule[96] = "must be one of:";
    size_t len = strlen(rule);

    for (size_t i = 0; key->words[i] != NULL; i++) {
        if (assay_ascii_is(text, key->words[i])) {
            *field = i;
            return ASSAY_OK;
        }
        int added =
            snprintf(rule + len, sizeof(rule) - len, " %s", key->words[i]);
        ASSAY_CHECK(added > 0 && (size_t)added < sizeof(rule) - len);
        len += (size_t)added;
    }
    return refuse(fault_out, text, rule);
}

static enum assay_err set_path(struct assay_bytes text, char *field, size_t cap,
                               struct node_config_fault *fault_out)
{
    if (text.len >= cap) {
        return refuse(fault_out, text, "is too long a path");
    }
    memset(field, 0, cap);
    if (text.len > 0) {
        memcpy(field, text.data, text.len);
    }
    return ASSAY_OK;
}

static enum assay_err set_text(const struct node_config_key *key,
                               struct assay_bytes text, char *field,
                               struct node_config_fault *fault_out)
{
    const bool is_url = key->kind == NODE_CONFIG_URL && text.len > 0;
    struct system_proxy proxy;

    /* The text may have a password, so the message leaves it out. */
    if (key->kind == NODE_CONFIG_PROXY && text.len > 0 &&
        (text.len >= NODE_TEXT_MAX - 1 || !system_proxy_parse(text, &proxy))) {
        return refuse(fault_out, assay_bytes_of("proxy"),
                      "must have the form " SYSTEM_PROXY_FORM);
    }
    if (text.len >= NODE_TEXT_MAX - 1) {
        return refuse(fault_out, text, "is too long");
    }
    if (key->kind == NODE_CONFIG_SERVICE && text.len > 0 &&
        !assay_text_is_url(text)) {
        return refuse(fault_out, text,
                      "must be an address such as https://tsa.example.org/tsr");
    }
    if (is_url && (!assay_text_is_url(text) ||
                   assay_ascii_until(text, 0, "?#@") < text.len)) {
        return refuse(fault_out, text,
                      "must be an address such as https://checks.example.org/");
    }
    (void)snprintf(field, NODE_TEXT_MAX, "%.*s%s", (int)text.len,
                   text.len == 0 ? "" : (const char *)text.data,
                   is_url && text.data[text.len - 1] != '/' ? "/" : "");
    if (key->kind == NODE_CONFIG_MAIL_SERVER && text.len > 0 &&
        !system_smtp_is_server(field)) {
        return refuse(
            fault_out, assay_bytes_of("server"),
            "must have the form smtp://HOST:PORT or smtps://HOST:PORT");
    }
    if (key->kind == NODE_CONFIG_MAIL_ADDRESS && text.len > 0 &&
        !system_smtp_is_address(field)) {
        return refuse(fault_out, text,
                      "must be a mail address such as desk@example.org");
    }
    if (key->kind == NODE_CONFIG_CONDITIONS) {
        fmt_chars_lower(field);
        if (!workflow_conditions_are_names(field)) {
            return refuse(fault_out, text,
                          "must be names of conditions, such as backup-old");
        }
    }
    return ASSAY_OK;
}

static enum assay_err set_accept(struct node_config *config,
                                 struct assay_bytes text,
                                 struct node_config_fault *fault_out)
{
    static const char vouched[] = "vouched:";
    size_t len = sizeof(vouched) - 1;
    uint64_t steps = 0;

    if (assay_ascii_is(text, "trusted")) {
        config->accept = NODE_ACCEPT_TRUSTED;
        return ASSAY_OK;
    }
    if (assay_ascii_is(text, "open")) {
        config->accept = NODE_ACCEPT_OPEN;
        return ASSAY_OK;
    }
    if (assay_ascii_has(text, 0, vouched) &&
        fmt_chars_number(assay_ascii_slice(text, len, text.len), FMT_DIGITS_MAX,
                         &steps) &&
        steps >= 1 && steps <= NODE_VOUCHED_STEPS_MAX) {
        config->accept = NODE_ACCEPT_VOUCHED;
        config->vouched_steps = steps;
        return ASSAY_OK;
    }
    return refuse(fault_out, text,
                  "must be trusted, vouched:N (1 to 8) or open");
}

size_t node_config_item_size(const struct node_config_key *key)
{
    switch ((int)key->kind) {
    case NODE_CONFIG_NETWORKS:
        return sizeof(struct node_network);
    case NODE_CONFIG_HOSTS:
    case NODE_CONFIG_LISTEN:
        return sizeof(struct node_endpoint);
    case NODE_CONFIG_PEERS:
        return sizeof(struct node_address);
    case NODE_CONFIG_ALLOW:
    case NODE_CONFIG_NODES:
    case NODE_CONFIG_TEAMS:
        return sizeof(struct assay_key);
    default:
        return 0;
    }
}

static enum assay_err read_team(struct assay_bytes word,
                                struct assay_key *key_out,
                                struct assay_fault *fault_out)
{
    struct assay_id_prefix prefix;

    if (assay_id_parse(word, &prefix, NULL) != ASSAY_OK ||
        prefix.type != ASSAY_ID_TEAM || prefix.bit_count != 256) {
        fault_out->rule =
            "is not a complete team id. Team ids start with team1";
        return ASSAY_E_MALFORMED;
    }
    memcpy(key_out->bytes, prefix.bytes, sizeof(key_out->bytes));
    return ASSAY_OK;
}

static enum assay_err read_host(struct assay_bytes word,
                                struct node_endpoint *endpoint_out,
                                struct assay_fault *fault_out)
{
    char text[NODE_ENDPOINT_TEXT_MAX];

    (void)snprintf(text, sizeof(text), "%.*s:0", (int)word.len,
                   (const char *)word.data);
    const enum assay_err err = node_endpoint_parse(assay_bytes_of(text), true,
                                                   endpoint_out, fault_out);

    fault_out->rule = "must be a host name without a port, such as desk.lan";
    return err;
}

static enum assay_err add_word(struct node_config *config,
                               const struct node_config_key *key,
                               struct assay_bytes word,
                               struct node_config_fault *fault_out)
{
    struct node_list *list = NODE_CONFIG_FIELD(config, key, struct node_list);
    struct assay_fault fault = {0, NULL};
    enum assay_err err = ASSAY_OK;
    union {
        struct node_endpoint endpoint;
        struct node_address address;
        struct node_network network;
        struct assay_key key;
    } item;

    if (list->count >= NODE_CONFIG_LIST_MAX) {
        return refuse(
            fault_out, word,
            "is one too many: a list can have at most 10,000 entries");
    }
    if (key->kind == NODE_CONFIG_ALLOW && assay_ascii_is(word, "open")) {
        config->allow_all = true;
        return ASSAY_OK;
    }
    if (key->kind == NODE_CONFIG_LISTEN) {
        err = node_endpoint_parse(word, true, &item.endpoint, &fault);
    } else if (key->kind == NODE_CONFIG_HOSTS) {
        err = read_host(word, &item.endpoint, &fault);
    } else if (key->kind == NODE_CONFIG_NETWORKS) {
        err = node_network_parse(word, &item.network) ? ASSAY_OK
                                                      : ASSAY_E_MALFORMED;
        fault.rule = "must be an IP address, or a range such as 10.0.0.0/8";
    } else if (key->kind == NODE_CONFIG_PEERS) {
        err = node_address_parse(word, &item.address, &fault);
    } else if (key->kind == NODE_CONFIG_TEAMS) {
        err = read_team(word, &item.key, &fault);
    } else {
        err = node_id_parse(word, &item.key, &fault);
    }
    return err == ASSAY_OK
               ? system_array_push(&list->items, &list->count, &item,
                                   node_config_item_size(key))
               : refuse(fault_out, word, fault.rule);
}

static enum assay_err set_list(struct node_config *config,
                               const struct node_config_key *key,
                               struct assay_bytes text,
                               struct node_config_fault *fault_out)
{
    struct node_list *list = NODE_CONFIG_FIELD(config, key, struct node_list);
    size_t count_before = list->count;
    bool allow_before = config->allow_all;
    enum assay_err err = ASSAY_OK;

    for (size_t pos = 0; err == ASSAY_OK && pos < text.len;) {
        const size_t end = assay_ascii_until(text, pos, " \t\n,");

        if (end > pos) {
            err = add_word(config, key, assay_ascii_slice(text, pos, end),
                           fault_out);
        }
        pos = end + 1;
    }
    if (err != ASSAY_OK) {
        list->count = count_before;
        config->allow_all = allow_before;
    }
    return err;
}

enum assay_err node_config_set(struct node_config *config,
                               const struct node_config_key *key,
                               struct assay_bytes text,
                               struct node_config_fault *fault_out)
{
    config->has_capture_size_max |=
        key->offset == offsetof(struct node_config, capture_size_max);
    config->has_media_size_max |=
        key->offset == offsetof(struct node_config, media_size_max);
    config->has_named_quota |=
        key->offset == offsetof(struct node_config, named_quota);
    switch (key->kind) {
    case NODE_CONFIG_PATH:
        return set_path(text, NODE_CONFIG_FIELD(config, key, char),
                        NODE_PATH_MAX, fault_out);
    case NODE_CONFIG_SOCKET:
        return set_path(text, NODE_CONFIG_FIELD(config, key, char),
                        NODE_SOCKET_PATH_MAX, fault_out);
    case NODE_CONFIG_ACCEPT:
        return set_accept(config, text, fault_out);
    case NODE_CONFIG_WORD:
        return set_word(key, text, NODE_CONFIG_FIELD(config, key, uint64_t),
                        fault_out);
    case NODE_CONFIG_NUMBER:
    case NODE_CONFIG_SIZE:
        return set_number(key, text, NODE_CONFIG_FIELD(config, key, uint64_t),
                          fault_out);
    case NODE_CONFIG_TEXT:
    case NODE_CONFIG_URL:
    case NODE_CONFIG_SERVICE:
    case NODE_CONFIG_MAIL_SERVER:
    case NODE_CONFIG_MAIL_ADDRESS:
    case NODE_CONFIG_CONDITIONS:
    case NODE_CONFIG_PROXY:
        return set_text(key, text, NODE_CONFIG_FIELD(config, key, char),
                        fault_out);
    case NODE_CONFIG_HOSTS:
    case NODE_CONFIG_NETWORKS:
    case NODE_CONFIG_LISTEN:
    case NODE_CONFIG_PEERS:
    case NODE_CONFIG_ALLOW:
    case NODE_CONFIG_NODES:
    case NODE_CONFIG_TEAMS:
        return set_list(config, key, text, fault_out);
    }
    return ASSAY_E_MALFORMED;
}

void node_config_forget(struct node_config *config,
                        const struct node_config_key *key)
{
    if (node_config_item_size(key) > 0) {
        NODE_CONFIG_FIELD(config, key, struct node_list)->count = 0;
    }
    if (key->kind == NODE_CONFIG_ALLOW) {
        config->allow_all = false;
    }
}
