/* SPDX-License-Identifier: Apache-2.0 */
/* The one table of what may stand in a configuration. */
#include "config.h"

#include "protocol/limits.h"

#include <stddef.h>

#define AT(field) offsetof(struct node_config, field)

static const char *const log_words[] = {"error", "warn", "info", "debug", NULL};
static const char *const yes_words[] = {"no", "yes", NULL};
static const char *const capture_words[] = {"all", "cited", "none", NULL};

/* One a line each, so that the table reads like the page made from it. */
/* clang-format off */
static const struct node_config_key keys[] = {
    {"node", "ledger", NODE_CONFIG_PATH, "DIR", "",
     "The ledger's folder, created with assay init. Default: $ASSAY_LEDGER, "
     "else $XDG_DATA_HOME/assay, else ~/.local/share/assay.",
     false, AT(ledger), 0, 0, NULL},
    {"node", "control", NODE_CONFIG_SOCKET, "PATH", "",
     "The Unix socket, of mode 0600, that assay(1) uses to reach the node. "
     "Default: control.sock in the ledger's folder.",
     false, AT(control), 0, 0, NULL},
    {"node", "log", NODE_CONFIG_WORD, "LEVEL", "info",
     "What to log on standard error: error, warn, info or debug.",
     true, AT(log_level), 0, 0, log_words},

    {"network", "listen", NODE_CONFIG_LISTEN, "HOST:PORT...",
     "0.0.0.0:7117 [::]:7117",
     "Addresses to accept peers on: IPv4 addresses, IPv6 addresses in "
     "brackets, or host names. With port 0, the system chooses a free port. "
     "Sockets passed by systemd(1) replace this setting. If empty, the node "
     "only connects to others.",
     false, AT(listen), 0, 0, NULL},
    {"network", "peers", NODE_CONFIG_PEERS, "NODE@HOST:PORT...", "",
     "Nodes to stay connected with. The other side must prove that it has "
     "NODE's key. NODE@https://HOST/ reaches a node at the address of its "
     "room. A link-local address needs its interface, as in "
     "[fe80::1%eth0]:7117, and is never passed on to other nodes.",
     true, AT(peers), 0, 0, NULL},
    {"network", "allow", NODE_CONFIG_ALLOW, "NODE... | open", "",
     "Nodes that may connect here, besides the peers above. \"open\" allows "
     "any node.",
     true, AT(allow), 0, 0, NULL},
    {"network", "mirrors", NODE_CONFIG_NODES, "NODE...", "",
     "Nodes that may connect here and copy the reading room, with your reasons "
     "for hiding and erasing.",
     true, AT(mirrors), 0, 0, NULL},
    {"network", "mirror-of", NODE_CONFIG_PEERS, "NODE@HOST:PORT", "",
     "Makes this node a mirror: it serves the same reading room as that node, "
     "and has no other peers. Its ledger must be empty at first.",
     false, AT(mirror_of), 0, 0, NULL},
    {"network", "open-at-room", NODE_CONFIG_WORD, "no | yes", "no",
     "Whether allow = open also lets any node connect at the room's address. A firewall on the port for peers doesn't block those connections.",
     true, AT(is_open_at_room), 0, 0, yes_words},
    {"network", "private-links", NODE_CONFIG_WORD, "no | yes", "no",
     "Whether partners, allies and webhooks may have addresses on this machine or in a private network. With yes, any editor can make the node connect to such addresses.",
     false, AT(allows_private), 0, 0, yes_words},
    {"network", "ask-former-partners", NODE_CONFIG_WORD, "no | yes", "yes",
     "Whether to ask the public rooms of other desks for corrections and removals, when this node still shows their checks and no longer gets their records. With no, those pages say since when they have not been updated.",
     true, AT(asks_former), 0, 0, yes_words},
    {"network", "active-view", NODE_CONFIG_NUMBER, "N", "8",
     "The most neighbours to have besides the peers above, and in each alliance (1 to 48). The node "
     "finds them through other nodes, and remembers the rest as a reserve. If all nodes set 5 or less, a few may find only one neighbour.",
     false, AT(active_view), 1, 48, NULL},
    {"network", "connections", NODE_CONFIG_NUMBER, "N", "256",
     "The most connections at the same time. If there are more, the node first"
     " closes the oldest one whose peer has not proven its key yet, then the "
     "one that has been silent longest. Neighbours and nodes named in this "
     "file are never closed for this.",
     true, AT(connections_max), 1, 65536, NULL},
    {"network", "connections-per-address", NODE_CONFIG_NUMBER, "N", "16",
     "The most connections from one address (IPv6: from one /64 network).",
     true, AT(connections_per_address), 1, 65536, NULL},
    {"network", "handshake-seconds", NODE_CONFIG_NUMBER, "N", "10",
     "Seconds that a new peer has to prove its key.",
     true, AT(handshake_s), 1, 300, NULL},
    {"network", "proxy", NODE_CONFIG_PROXY, "URL", "",
     "An HTTP proxy for outgoing connections, as http://USER:PASSWORD@HOST:PORT. It is used to reach nodes at the address of their room, a bucket and a time-stamp authority, and to fetch pages and links for the desk, except for the hosts in $no_proxy. Default: $ASSAY_PROXY. If that is not set, connections to nodes use $https_proxy.",
     false, AT(proxy), 0, 0, NULL},

    {"policy", "accept", NODE_CONFIG_ACCEPT, "trusted | vouched:N | open",
     "trusted",
     "Which teams' records to keep and pass on. trusted: your own teams and "
     "those you trust (see assay trust). vouched:N: also the teams that those "
     "vouch for, in up to N steps (1 to 8). open: all teams. Records that a "
     "kept record refers to are kept, too.",
     true, AT(accept), 0, 0, NULL},
    {"policy", "team-quota", NODE_CONFIG_NUMBER, "N", "1000",
     "With accept = open: the most records a day from a team that is neither "
     "trusted nor vouched for.",
     true, AT(team_quota), 1, 100000000, NULL},
    {"policy", "named-quota", NODE_CONFIG_NUMBER, "N", "10000",
     "The most records a day to keep from teams that the node doesn't follow. It keeps such records when others refer to them, and their corrections. The rest is fetched on later days. Unless you set this key, a record counts only by its size, as a part of the 32K that it may have, so about 300,000 ordinary records fit.",
     true, AT(named_quota), 0, 100000000, NULL},
    {"policy", "follow", NODE_CONFIG_TEAMS, "TEAM...", "",
     "Teams whose records to keep, although their verdicts do not count here.",
     true, AT(follow), 0, 0, NULL},

    {"captures", "keep", NODE_CONFIG_WORD, "all | cited | none", "cited",
     "Which saved pages to fetch from peers: all, none, or only those that a source or claim cites, with their pictures and web archives, and all those of this node's desks.",
     true, AT(captures), 0, 0, capture_words},
    {"captures", "size-max", NODE_CONFIG_SIZE, "BYTES", "64M",
     "The largest saved page to fetch. K, M, G and T are steps of 1024.",
     true, AT(capture_size_max), 1, ASSAY_NUMBER_MAX, NULL},
    {"captures", "media-max", NODE_CONFIG_SIZE, "BYTES", "2G",
     "The largest video or sound to fetch from peers. It also limits members' uploads that are larger than 64M. If you set size-max but not this key, size-max holds for them, too.",
     true, AT(media_size_max), 1, ASSAY_MEDIA_MAX, NULL},
    {"captures", "quota", NODE_CONFIG_SIZE, "BYTES", "10G",
     "The most disk space for saved pages. When it is used up, no more are fetched; existing ones stay. If the node has desks of its own, half of this space is reserved for fetching their files, even if other teams' files have filled it. Large video and sound files can't use the last tenth of this space, even when a member uploads them. Files in a bucket don't count.",
     true, AT(captures_quota), 0, ASSAY_NUMBER_MAX, NULL},
    {"captures", "quota-per-team", NODE_CONFIG_SIZE, "BYTES", "0",
     "The same for the saved pages of each team, on the disk and in a bucket "
     "together. With 0 it is as large as quota. assay files status shows what "
     "each team uses.",
     true, AT(quota_per_team), 0, ASSAY_NUMBER_MAX, NULL},
    {"captures", "rate", NODE_CONFIG_SIZE, "BYTES", "4M",
     "The most bytes per second of saved pages to send to a peer. A change "
     "applies to new connections.",
     true, AT(captures_rate), 1024, ASSAY_NUMBER_MAX, NULL},

    {"receipts", "seconds", NODE_CONFIG_NUMBER, "N", "600",
     "How often to sign a receipt for other desks' new records. Without new "
     "records, none is signed.",
     false, AT(receipt_s), 1, 3600, NULL},
    {"receipts", "authority", NODE_CONFIG_SERVICE, "URL", "",
     "A time-stamp authority (RFC 3161). The node asks it for a time-stamp at most once in six receipt intervals, and sends only a hash. If empty, none is contacted.",
     false, AT(authority), 0, 0, NULL},
    {"receipts", "authority-ca", NODE_CONFIG_PATH, "FILE", "",
     "The authority's own certificate or its root certificate, in PEM. Default: "
     "the system's certificates.",
     false, AT(authority_ca), 0, 0, NULL},

    {"mail", "server", NODE_CONFIG_MAIL_SERVER, "URL", "",
     "The mail server for notices to the desks' members: smtp://HOST:587 with "
     "STARTTLS, or smtps://HOST:465. Only smtp:// on the loopback goes without "
     "TLS. If empty, no mail is sent.",
     true, AT(mail.server), 0, 0, NULL},
    {"mail", "from", NODE_CONFIG_MAIL_ADDRESS, "ADDRESS", "",
     "The sender's address. No mail is sent without it.",
     true, AT(mail.from), 0, 0, NULL},
    {"mail", "user", NODE_CONFIG_TEXT, "NAME", "",
     "The name to log in with. If empty, the node doesn't log in.",
     true, AT(mail.user), 0, 0, NULL},
    {"mail", "password-file", NODE_CONFIG_PATH, "FILE", "",
     "A file whose first line is that user's password.",
     true, AT(mail.password_file), 0, 0, NULL},

    {"backup", "folder", NODE_CONFIG_PATH, "DIR", "",
     "A folder outside the ledger's, into which the node makes a whole backup "
     "every day. If empty, it makes none. A server from assay host setup has a "
     "timer for this already.",
     false, AT(backup.folder), 0, 0, NULL},
    {"backup", "hour", NODE_CONFIG_NUMBER, "N", "3",
     "The hour of the backup, in UTC (0 to 23). A node that was down then "
     "makes the backup when it starts.",
     true, AT(backup.hour), 0, 23, NULL},
    {"backup", "restic", NODE_CONFIG_WORD, "no | yes", "no",
     "Whether restic then encrypts that folder into $RESTIC_REPOSITORY. See "
     "assay help backup.",
     true, AT(backup.uses_restic), 0, 0, yes_words},

    {"alarms", "heartbeat", NODE_CONFIG_SERVICE, "URL", "",
     "An address that the node requests every five minutes, unless it has a persistent problem (see assay status). A monitoring service there can raise the alarm when the requests stop.",
     false, AT(heartbeat), 0, 0, NULL},
    {"alarms", "certificate", NODE_CONFIG_LISTEN, "HOST:PORT...", "",
     "Where the web server has the TLS certificate for the room's url, such as 127.0.0.1:443. The node then reports a certificate that expires soon.",
     false, AT(certificates), 0, 0, NULL},
    {"alarms", "ignore", NODE_CONFIG_CONDITIONS, "NAME...", "",
     "Conditions that are not reported, such as backup-old if you back up in "
     "another way.",
     true, AT(ignored_conditions), 0, 0, NULL},

    {"metrics", "listen", NODE_CONFIG_LISTEN, "HOST:PORT...", "",
     "The address where Prometheus can fetch /metrics over HTTP. It is not "
     "encrypted, so use a loopback address. If empty, there are no metrics.",
     false, AT(metrics), 0, 0, NULL},

    {"http", "listen", NODE_CONFIG_LISTEN, "HOST:PORT...", "",
     "Addresses to serve the reading room on, usually 127.0.0.1:8420 behind a "
     "proxy that adds TLS. If empty, there is no reading room.",
     false, AT(http.listen), 0, 0, NULL},
    {"http", "url", NODE_CONFIG_URL, "URL", "",
     "The room's public address, for feeds, link previews and cards. Default: "
     "http:// and the host that the client asked for.",
     true, AT(http.url), 0, 0, NULL},
    {"http", "title", NODE_CONFIG_TEXT, "TEXT", "",
     "The room's name, at the top of its pages and feeds.",
     true, AT(http.title), 0, 0, NULL},
    {"http", "write", NODE_CONFIG_TEAMS, "TEAM...", "",
     "Teams whose members may work here from their browsers, at /desk/. So may "
     "teams that were created here (see assay desk code).",
     true, AT(http.write), 0, 0, NULL},
    {"http", "hosts", NODE_CONFIG_HOSTS, "NAME...", "",
     "Host names to answer to, besides those in listen and url, localhost and "
     "the machine's own IP addresses.",
     true, AT(http.hosts), 0, 0, NULL},
    {"http", "former-names", NODE_CONFIG_HOSTS, "NAME...", "",
     "Host names that this server had before the one in url. Under those names, the node redirects readers, accepts peers, and lets members save their key files for the new address.",
     true, AT(http.former_names), 0, 0, NULL},
    {"http", "proxies", NODE_CONFIG_NETWORKS, "ADDRESS[/BITS]...",
     "127.0.0.1 ::1",
     "Trusted proxies. The limits for one address do not apply to a proxy, but "
     "to the client that it names in X-Forwarded-For.",
     true, AT(http.proxies), 0, 0, NULL},
    {"http", "connections", NODE_CONFIG_NUMBER, "N", "2048",
     "The most connections at the same time. A further one replaces the one "
     "that has been idle longest.",
     true, AT(http.connections_max), 1, 16384, NULL},
    {"http", "connections-per-address", NODE_CONFIG_NUMBER, "N", "128",
     "The most connections from one address (IPv6: from one /64 network).",
     true, AT(http.connections_per_address), 1, 16384, NULL},
    {"http", "requests-per-second", NODE_CONFIG_NUMBER, "N", "100",
     "The most requests from one address, on average over ten seconds.",
     true, AT(http.requests_per_s), 1, 1000000, NULL},
    {"http", "request-seconds", NODE_CONFIG_NUMBER, "N", "30",
     "Seconds that a client has to send a request, and to take the answer. "
     "Each 8 KB of a body add a second.",
     true, AT(http.request_s), 1, 3600, NULL},
};
/* clang-format on */

const struct node_config_key *node_config_keys(size_t *count_out)
{
    *count_out = sizeof(keys) / sizeof(keys[0]);
    return keys;
}

const struct node_config_key *node_config_find(const char *section,
                                               const char *name)
{
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        if (strcmp(keys[i].section, section) == 0 &&
            strcmp(keys[i].name, name) == 0) {
            return &keys[i];
        }
    }
    return NULL;
}
