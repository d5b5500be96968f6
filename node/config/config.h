/* SPDX-License-Identifier: Apache-2.0 */
/*
 * config.h - the configuration: an INI file, variables and options.
 *
 * The table in config_keys.c has each key's section, name, kind, default and
 * help. The reader, the sample and assayd.conf(5) come from it.
 */
#ifndef ASSAY_NODE_CONFIG_CONFIG_H
#define ASSAY_NODE_CONFIG_CONFIG_H

#include <stdio.h>

#include "endpoint.h"
#include "network.h"

/* The longest path of a file (PATH_MAX of Linux). */
#define NODE_PATH_MAX 4096

/* The longest path of a Unix socket (sun_path in unix(7)). */
#define NODE_SOCKET_PATH_MAX 108

/* A title or a URL. */
#define NODE_TEXT_MAX 256

/* Entries of a list. */
#define NODE_CONFIG_LIST_MAX 10000

enum node_log_level {
    NODE_LOG_ERROR,
    NODE_LOG_WARN,
    NODE_LOG_INFO,
    NODE_LOG_DEBUG
};

/* Which captured bytes are fetched and kept. */
enum node_captures_keep {
    NODE_CAPTURES_ALL,
    NODE_CAPTURES_CITED,
    NODE_CAPTURES_NONE
};

/* Whose records are taken. */
enum node_accept { NODE_ACCEPT_TRUSTED, NODE_ACCEPT_VOUCHED, NODE_ACCEPT_OPEN };

/* A list of one kind of items. */
struct node_list {
    union {
        void *items;
        struct node_endpoint *endpoints;
        struct node_address *addresses;
        struct node_network *networks;
        struct assay_key *keys; /* Of nodes, or the hashes of team ids. */
    };
    size_t count;
};

struct node_config_http {
    struct node_list listen;
    char url[NODE_TEXT_MAX]; /* Empty, or it ends in a slash. */
    char title[NODE_TEXT_MAX];
    struct node_list hosts;        /* Endpoints with port 0. */
    struct node_list former_names; /* Likewise. */
    struct node_list proxies;
    struct node_list write; /* Teams. */
    uint64_t connections_max;
    uint64_t connections_per_address;
    uint64_t requests_per_s;
    uint64_t request_s;
};

struct node_config_mail {
    char server[NODE_TEXT_MAX];
    char from[NODE_TEXT_MAX];
    char user[NODE_TEXT_MAX];
    char password_file[NODE_PATH_MAX];
};

struct node_config_backup {
    char folder[NODE_PATH_MAX]; /* Empty: the node makes no backups. */
    uint64_t hour;
    uint64_t uses_restic;
};

struct node_config {
    char ledger[NODE_PATH_MAX];         /* Empty: as assay(1) finds it. */
    char control[NODE_SOCKET_PATH_MAX]; /* Empty: in the ledger's folder. */
    uint64_t log_level;                 /* enum node_log_level */

    struct node_list listen;
    struct node_list peers;
    bool allow_all;         /* Any node may connect. */
    struct node_list allow; /* Nodes beside the peers above. */
    struct node_list mirrors;
    struct node_list mirror_of; /* One address, or none. */
    uint64_t is_open_at_room;   /* allow_all counts for WebSockets, too. */
    uint64_t allows_private;
    uint64_t asks_former;
    uint64_t active_view;
    uint64_t connections_max;
    uint64_t connections_per_address;
    uint64_t handshake_s;
    char proxy[NODE_TEXT_MAX];

    uint64_t accept;        /* enum node_accept */
    uint64_t vouched_steps; /* Of NODE_ACCEPT_VOUCHED. */
    uint64_t team_quota;    /* Records a day, of NODE_ACCEPT_OPEN. */
    uint64_t named_quota;   /* Records a day, kept on behalf of a team. */
    struct node_list follow;

    uint64_t captures; /* enum node_captures_keep */
    uint64_t capture_size_max;
    uint64_t media_size_max;   /* See node_config_media_max. */
    bool has_capture_size_max; /* The operator has set it. */
    bool has_media_size_max;
    bool has_named_quota;
    uint64_t captures_quota;
    uint64_t quota_per_team; /* See node_config_team_quota. */
    uint64_t captures_rate;  /* Bytes a second to one peer. */

    uint64_t receipt_s;
    char authority[NODE_TEXT_MAX];
    char authority_ca[NODE_PATH_MAX];

    char heartbeat[NODE_TEXT_MAX];
    struct node_list certificates;
    char ignored_conditions[NODE_TEXT_MAX];

    struct node_list metrics;
    struct node_config_http http;
    struct node_config_mail mail;
    struct node_config_backup backup;
};

enum node_config_kind {
    NODE_CONFIG_PATH,
    NODE_CONFIG_SOCKET,
    NODE_CONFIG_TEXT,
    NODE_CONFIG_URL,     /* Of a folder: it gets a final slash. */
    NODE_CONFIG_SERVICE, /* A URL as it is given. */
    NODE_CONFIG_PROXY,
    NODE_CONFIG_MAIL_SERVER,
    NODE_CONFIG_MAIL_ADDRESS,
    NODE_CONFIG_CONDITIONS, /* A text with their names. */
    NODE_CONFIG_HOSTS,      /* A list of host names. */
    NODE_CONFIG_NETWORKS,   /* A list of IP addresses and ranges. */
    NODE_CONFIG_LISTEN,     /* A list of endpoints, port 0 allowed. */
    NODE_CONFIG_PEERS,      /* A list of addresses. */
    NODE_CONFIG_ALLOW,      /* "open", or a list of node ids. */
    NODE_CONFIG_NODES,      /* A list of node ids. */
    NODE_CONFIG_ACCEPT,     /* trusted, vouched:N or open. */
    NODE_CONFIG_TEAMS,      /* A list of team ids. */
    NODE_CONFIG_WORD,       /* One of some words. */
    NODE_CONFIG_NUMBER,
    NODE_CONFIG_SIZE /* A number of bytes, with K, M, G or T behind it. */
};

struct node_config_key {
    const char *section;
    const char *name;
    enum node_config_kind kind;
    const char *value;  /* What to call its value. */
    const char *preset; /* The default, as text. */
    const char *help;
    bool is_live;  /* SIGHUP changes it; else a restart is needed. */
    size_t offset; /* Of its field. */
    uint64_t min;  /* Of a number or size. */
    uint64_t max;
    const char *const *words; /* Of a word; ends with NULL. */
};

/* What is wrong with a configuration. */
struct node_config_fault {
    unsigned line;  /* 0: no single line. */
    char text[256]; /* Safe to print; without a full stop. */
};

static inline bool node_list_has_key(const struct node_list *list,
                                     const struct assay_key *key)
{
    size_t index = 0;

    while (index < list->count && !assay_key_equal(&list->keys[index], key)) {
        index++;
    }
    return index < list->count;
}

static inline bool node_config_is_mirror(const struct node_config *config)
{
    return config->mirror_of.count > 0;
}

static inline bool node_config_has_mirror(const struct node_config *config,
                                          const struct assay_key *node)
{
    return node_list_has_key(&config->mirrors, node);
}

/* The table. The keys of a section are side by side. */
const struct node_config_key *node_config_keys(size_t *count_out);

/* One key of the table, by section and name; NULL. */
const struct node_config_key *node_config_find(const char *section,
                                               const char *name);

/* Every key's default. ASSAY_E_NOMEM. End it with node_config_clear. */
ASSAY_MUST_CHECK
enum assay_err node_config_init(struct node_config *config_out);

/* Frees what it holds; accepts a zeroed one. */
void node_config_clear(struct node_config *config);

/* Sets the keys that a file names; a list replaces the earlier one. After a
 * failure, config is only fit to be cleared. ASSAY_E_MALFORMED with the first
 * fault; ASSAY_E_NOT_FOUND, ASSAY_E_ACCESS, ASSAY_E_IO, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_config_add_file(struct node_config *config,
                                    const char *path,
                                    struct node_config_fault *fault_out);

/* The same for each NAME.conf of a folder, in the order of the names. A folder
 * that doesn't exist is empty. file_out is the path that was read last. */
ASSAY_MUST_CHECK
enum assay_err node_config_add_folder(struct node_config *config,
                                      const char *folder,
                                      char file_out[NODE_PATH_MAX],
                                      struct node_config_fault *fault_out);

/* Sets a key from text. For a list, adds entries, which are separated by blanks
 * or commas. ASSAY_E_MALFORMED with the fault; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_config_set(struct node_config *config,
                               const struct node_config_key *key,
                               struct assay_bytes text,
                               struct node_config_fault *fault_out);

/* Empties a list; other keys stay. */
void node_config_forget(struct node_config *config,
                        const struct node_config_key *key);

/* Whether two configurations have the same value for a key. */
bool node_config_is_same(const struct node_config *a,
                         const struct node_config *b,
                         const struct node_config_key *key);

/* Gives next the values of current for keys that need a restart, and calls
 * refused for each that differs. Clear both afterwards. */
void node_config_keep(struct node_config *next, struct node_config *current,
                      void (*refused)(void *context,
                                      const struct node_config_key *key),
                      void *context);

/* Copies the values of a section into a zeroed configuration. Clear it after
 * ASSAY_E_NOMEM, too. */
ASSAY_MUST_CHECK
enum assay_err node_config_copy(struct node_config *to,
                                const struct node_config *from,
                                const char *section);

/* The manual page assayd.conf(5), as scdoc(5) reads it. */
void node_config_print_scdoc(FILE *out);

/* A file with every key at its default. */
void node_config_print_sample(FILE *out);

/* The largest video or sound: media-max, unless only size-max is set. */
uint64_t node_config_media_max(const struct node_config *config);

/* The most that one team's saved files may take. */
uint64_t node_config_team_quota(const struct node_config *config);

#endif
