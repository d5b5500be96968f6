/* SPDX-License-Identifier: Apache-2.0 */
#include "page.h"

#include "config/scdoc.h"
#include "operator/metrics.h"

static const struct {
    const char *name;
    const char *help;
} events[] = {
    {"http-listening, http-failed, http-stopped",
     "The reading room is served at an address, could not answer a request, or "
     "did not open again after a reload."},
    {"files-not-confined, calls-not-confined",
     "The node can open all files of its user, or make all system calls. The "
     "line gives the reason."},
    {"desk-in-subfolder", "The room's address is in a subfolder of a site, so "
                          "other pages of that site can use members' keys."},
    {"index-failed", "The search index could not be updated."},
    {"model-failed",
     "The sentence model gives no vectors. Search falls back to keywords."},
    {"ready, reloaded, stopping, stopped",
     "The node is ready, has read its configuration again, is stopping, or has "
     "stopped."},
    {"listening, listen-skipped",
     "The node accepts peers at this address, or skipped a default address "
     "that this machine does not have."},
    {"new-node-key",
     "The node has created a new key. If it was a desk node, its old key still "
     "has access to drafts until you run assay desk remove."},
    {"files-limited", "The system's limit on open files allows fewer "
                      "connections than the configuration."},
    {"peer-open, peer-closed",
     "A peer connected, or a connection ended; reason says why. The level is "
     "warn if the peer is at fault. For unknown nodes that connect here, only "
     "two lines a second are written after the first thousand; left-out counts "
     "the others."},
    {"peer-in-step, peer-differs",
     "The node has compared its records with a peer's. Either both now have "
     "the same, or they still differ."},
    {"connection-refused",
     "Incoming connections were refused because of a limit. There is at most "
     "one such line a second; count says how many were refused since the last "
     "one."},
    {"dial-failed", "An address could not be reached; reason says why."},
    {"peer-not-kept", "A peer in the configuration was ignored, because it is "
                      "this node itself or there are too many."},
    {"record-refused",
     "A peer sent an invalid record; rule says what is wrong with it."},
    {"correction-waits",
     "A team that the node doesn't follow has corrected or removed a record "
     "that the node holds, but named-quota is used up for today. Raise it to "
     "get the correction now."},
    {"former-partner-away",
     "No room could be asked for the corrections of a desk whose records no "
     "longer come. Pages that use its checks say so."},
    {"capture-refused, peer-sent-false-bytes",
     "A fetched page does not match its hash. There is one line for each node "
     "that sent part of it, and peer-sent-false-bytes if one peer sent all of "
     "it."},
    {"captures-quota-reached",
     "The disk space for saved pages is used up, so no more are fetched. With "
     "files=others, the node's own desks may still have room."},
    {"captures-team-quota-reached",
     "The saved pages of this team take all of quota-per-team, so no more of "
     "them are fetched."},
    {"bucket-failed",
     "Saved files could not be read from the bucket, moved there, or deleted "
     "there. New files stay on the disk, and the node tries again."},
    {"receipt-failed, receipt-forged",
     "Receipts could not be signed or stored, or a peer sent one that is "
     "malformed or has a wrong signature."},
    {"time-stamp-failed", "The time-stamp authority gave no valid token; "
                          "reason says why. The node tries again."},
    {"capture-not-written", "A saved page could not be written to disk."},
    {"language-wrong", "A file in the ledger's folder languages, or one of its "
                       "messages, is wrong and was left out."},
    {"clock-jumped", "The machine's clock was set forward or back by this many "
                     "seconds. Records are marked with the new time, but never "
                     "with an earlier time than the record before."},
    {"checked, ledger-damaged, check-failed",
     "The daily check of the ledger has found nothing, has found damage, or "
     "could not run."},
    {"desk-not-in-step", "A decision from another desk node (such as hiding a "
                         "record), or a step of a desk's move to another "
                         "server, could not be stored. The node tries again."},
    {"mirror-in-step",
     "This mirror is up to date with the node that it copies."},
    {"mirror-behind", "This mirror has not been in step for ten seconds, so "
                      "its health address fails."},
    {"mirror-not-served",
     "What a mirror asks for can't be read from the ledger."},
    {"mirror-starts-over",
     "The node that this mirror copies has lost records that the mirror has, "
     "so the mirror copies everything anew."},
    {"mirror-not-recovered",
     "After a restore, this node could not read or store the data that it "
     "recovers from a mirror. It asks the mirror again."},
    {"restore-catching-up, restore-resumed",
     "The ledger was restored, so the node catches up with its peers and "
     "mirrors before it serves pages. Then: it serves pages again."},
    {"restore-asked, restore-not-asked",
     "The restored node has caught up with another node. Or: it has failed "
     "to."},
    {"desk-has-moved",
     "The restored node has learnt that a desk has moved away."},
    {"former-host-told",
     "A desk's previous server was restored from a backup. It has been told of "
     "the desk's move, and lets this node connect again."},
    {"contact-accepted", "A desk's contact has let a new node connect: this "
                         "one at a partner or ally, or a partner's here."},
    {"erasure-unfinished", "Erased text is no longer sent, but is still on the "
                           "disk. The node tries again."},
    {"backed-up, backup-failed", "The daily backup of [backup] was made, or "
                                 "has failed and is tried again in an hour."},
    {"backup-incomplete", "That backup may lack files of the bucket, and is "
                          "tried again in an hour."},
    {"notice-failed", "A desk's mail or webhook was not delivered."},
    {"visit-failed", "A desk's website could not be visited, because the "
                     "program assay did not run or did not end."},
    {"published, publish-failed", "A scheduled publication was carried out, or "
                                  "it failed and the node tries again."},
    {"publish-overdue",
     "A scheduled publication is due, and this node has just "
     "started or woken. It first asks its peers."},
    {"publish-waiting", "A scheduled publication is due, and this node "
                        "leaves it to its desk's server."},
    {"ledger-not-writable, ledger-writable",
     "The ledger cannot be written, usually because the disk is full; the node "
     "waits and tries again. Then: it can be written again."},
    {"pausing", "The node stops for a repair, and starts again after it."},
    {"reload-refused, reload-needs-restart",
     "The changed configuration has an error in this line, so the old settings "
     "stay. Or: this setting changes only with a restart."},
};

void node_page_begin(FILE *out)
{
    (void)fputs(
        "assayd(8)\n\n# NAME\n\nassayd - a node that exchanges signed "
        "fact\\-checks with others\n\n# SYNOPSIS\n\n*assayd* [_options_]\n\n# "
        "DESCRIPTION\n\nassayd keeps a ledger up to date with those of other "
        "nodes. It connects to peers over encrypted channels, checks every "
        "record itself, keeps the records that your policy accepts, and passes "
        "them on. It also fetches saved pages and serves them to peers.\n\nYou "
        "can use *assay*(1) on the same ledger while the node runs: new "
        "records are sent to peers at once. Commands such as *assay status* "
        "and *assay peers* ask the node through a Unix socket.\n\nOnly one "
        "node can serve a ledger at a time. On its first start, it creates the "
        "key by which other nodes know it.\n\n# OPTIONS\n\nAn option overrides "
        "the setting in the configuration file. For a list, it replaces the "
        "whole list.\n\n",
        out);
}

static void put_log(FILE *out)
{
    (void)fputs(
        "# LOG\n\nThe log goes to standard error. Each line has the time, the "
        "level, the event and further key=value pairs. Under journald, lines "
        "begin with the priority instead of the time. Text from peers is "
        "quoted and cannot break a line or confuse a terminal.\n\n",
        out);
    for (size_t i = 0; i < sizeof(events) / sizeof(events[0]); i++) {
        (void)fputc('*', out);
        node_scdoc_put(out, events[i].name);
        (void)fputs("*\n\t", out);
        node_scdoc_put(out, events[i].help);
        (void)fputs("\n\n", out);
    }
}

void node_page_end(FILE *out)
{
    (void)fputs(
        "# SIGNALS\n\nSIGTERM and SIGINT stop the node: it saves the records "
        "that it has accepted, closes its connections and exits with 0. SIGHUP "
        "makes it read the configuration again.\n\n# SYSTEMD\n\nThe node "
        "reports that it is ready, reloading or stopping as *sd_notify*(3) "
        "does. It also accepts listening sockets as *sd_listen_fds*(3) "
        "describes; these replace *listen* in the configuration.\n\n# "
        "ENVIRONMENT\n\n*ASSAYD_SECTION_KEY*\n\tSets that key of "
        "*assayd.conf*(5).\n\n"
        "*ASSAY_LEDGER*\n\tThe ledger's folder, if neither an "
        "option nor the configuration names "
        "one.\n\n*ASSAY_NO_FILE_CONFINEMENT*\n\tWith 1, yes or true, it does "
        "the "
        "same as "
        "*\\-\\-no\\-file\\-confinement*.\n\n*ASSAY_PASSPHRASE_FILE*\n\tA file "
        "of mode 0600. Its first "
        "line is the passphrase that protects the node's "
        "key.\n\n*UV_THREADPOOL_SIZE*\n\tThe number of threads that use "
        "the ledger, and the most that check signatures. Default: two more "
        "than there are "
        "cores.\n\n# FILES\n\n_LEDGER_/node.key\n\tThe node's "
        "key.\n\n_LEDGER_/control.sock\n\tThe socket for *assay*(1), of mode "
        "0600.\n\n_LEDGER_/incoming/\n\tPages that are being fetched.\n\n",
        out);
    put_log(out);
    (void)fputs("# METRICS\n\nPrometheus can fetch these at /metrics if the "
                "configuration has *listen* in the section [metrics].\n\n",
                out);
    node_metrics_print_scdoc(out);
    (void)fputs("# EXIT STATUS\n\n0 done; 1 the sync was not completed; 2 "
                "wrong usage; 3 error in the configuration; 4 no ledger, no "
                "permission, a port in use, or a peer that \\-\\-sync\\-once "
                "cannot reach.\n\n# EXAMPLE\n\n```\nassayd \\-\\-ledger "
                "/var/lib/assay \\-\\-listen [::]:7117 \\-\\-allow "
                "open\n```\n\n# SEE ALSO\n\n*assay*(1), *assayd.conf*(5)\n",
                out);
}
