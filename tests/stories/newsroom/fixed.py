# SPDX-License-Identifier: Apache-2.0
"""Weeks that meet each guard, and sequences that few random weeks have.

A step that names no role, way or number has the action's first usual role, by command, with 0."""

TWO_CHECKS = "add approve add.20 approve.editor.desk"


def tries(actions, *people):
    return " ".join(f"{action}.{person}" for person in people for action in actions.split())


GUARDS = {
    "a checker changes nothing that is published": f"""
        {TWO_CHECKS} partner_judges.10 reword judge.10
        {tries("approve publish withdraw.10 drop take_down join.10 doubt part",
               "checker.command", "checker.raw", "checker.altered")}
        publish.neighbour.raw
        {tries("add source judge reword answer choose_word", "archivist.altered")}
        {tries("join doubt.10 answer black_out revoke", "archivist.desk")}
        judge.70 reword.10 black_out.checker choose_word.editor.raw overreach
        hide.checker erase.archivist""",
    "only editors undo": f"""
        {TWO_CHECKS} partner_judges.1 add schedule.editor.desk take_down.editor.desk part
        {tries("show_again cancel part name_site", "checker.command", "checker.raw", "checker.altered",
               "neighbour.raw", "removed.altered", "operator")}
        hide.editor.node show_again.editor.raw unhide.checker take_down unhide
        show_again.editor.desk part.editor.desk name_site.editor.raw night""",
    "strangers change and read nothing": f"""
        {TWO_CHECKS} add judge.editor.1 approve.editor revoke
        {tries("approve.1 withdraw.10 take_down reword judge join.10 pry.2",
               "neighbour.raw", "removed.raw", "removed.altered")}
        hide.removed pry.neighbour.node.2 erase.neighbour black_out.neighbour.desk
        drop.archivist.altered.2 pry.checker.desk.2 take_down.1 drop.checker.desk.2""",
    "what is taken back stays away": """
        take_in take_down take_in.10 show_again hide take_in.root unhide erase take_in
        unerase take_in.20 black_out take_in add.10 approve look hide.1 reword.root.11
        unhide.1 take_down.1 reword.root.11 judge.root.1 search_by_meaning drop take_in""",
    "a thief's work falls": """
        add approve partner_judges steal steal.10 steal.node.20 take_down.editor steal.10""",
    "dates, addresses and second opinions": """
        add night approve.editor second_opinion reword.editor.10 second_opinion judge.20
        schedule night hide_verdict second_opinion night black_out.editor.desk
        second_opinion add.root second_opinion.1 withdraw.1 hide_verdict.1 second_opinion.1
        witness""",
    "an edit changes only what was edited": """
        add approve.editor partner_judges.10 night edit.root.desk.30 edit.checker.0
        edit.archivist.raw.30 edit.neighbour.desk edit.checker.desk.40 edit.root.80 withdraw.20""",
    "restores": f"""
        {TWO_CHECKS} partner_judges.1 add schedule back_up cancel take_down part night
        restore_alone restore_desk show_again hide restore mirror erase.1 restore_alone""",
}

RARE = {
    "only an editor withdraws the check of an article that is gone": """
        post_article partner_judges move_article pull_article.checker pull_article.archivist.node
        pull_article.neighbour move move_article pull_article.editor.node""",
    "a new address brings no removed check back": """
        post_article take_down repost_article show_again hide repost_article unhide
        drop repost_article""",
    "a source rests on another": """
        add source source approve trace.checker trace.checker.raw trace.editor.desk drop.20""",
    "a withdrawn source leaves its reason, until the check goes": """
        add source approve withdraw_source.neighbour.desk withdraw_source.editor.10
        withdraw_source.editor.desk.11 reword take_down show_again hide unhide drop.1""",
    "a retracted check is hidden in all wordings":
        "add.30 approve partner_judges.979 black_out.editor.desk.438 drop.753 hide.root.79",
    "a removal outlasts an offline rewording":
        "add approve partner_judges race take_in race.root.command.21 mirror",
    "both desks keep their ratings when a rewording is undone":
        "add approve partner_judges undo_rewording mirror",
    "a black-out keeps the rating's word":
        "add judge.root.desk.616 choose_word.root.379 black_out.root",
    "a dropped check is reworded again":
        "take_in.root.desk.191 reword.archivist.node.703 drop.editor.desk.184 reword.editor.altered.656",
    "a hidden check lends no rating to a joined one": "take_in add approve hide join",
    "a late wording stays out of the proof": "add approve race drop.editor.desk.113",
    "the copy of a hidden draft stays hidden": "add.editor hide black_out approve.root unhide",
    "a hidden draft hides its later wording": "add hide reword judge approve unhide",
    "a new wording keeps the sources of a check that is taken down":
        "add.root.desk source.root.desk take_down reword.checker.desk judge.root.desk",
    "a later source goes out only with its author's approval":
        "add.root judge source.editor source.archivist approve.editor",
    "a draft is reworded twice": "add reword reword.desk approve judge.10 approve",
    "a draft wording is erased with its check": "add approve reword drop.20 drop",
    "sources go out with the newest wording":
        "add approve reword source reword.editor.10 reword reword judge.10 approve",
    "a correction by hand does not free a row":
        "take_in reword.root.10 judge.root.10 take_down take_in show_again hide take_in",
    "a partner's verdict outlasts a joined claim":
        "add approve take_in join partner_judges drop.20",
    "a reason outlasts a thief, and partners erase what the operator has":
        "add approve take_down steal show_again hide.editor.node erase judge drop.desk",
    "an edit keeps the word of the sheet":
        "take_in.checker.335 choose_word.root.754 edit.checker.desk.266",
    "the source of a replaced draft stays hidden with its check":
        "take_in.408 hide.root.424 reword.checker.505 source reword.checker.desk publish",
    "a minor edit of the claim makes earlier words, too":
        "add approve judge.root.10 edit.root.30 withdraw.root.40",
    "an update ends a review, and a minor edit keeps it":
        "add approve doubt.10 edit.root.0 edit.root.10",
    "a checker's agreement stays with its version":
        "add.archivist.388 approve.checker.252 approve.root.211 edit.checker.node.308",
    "an export has no correction of a joined check":
        "take_in.root.node.500 add.checker.839 approve.editor.177 drop.root.395 "
        "join.root.desk.963 edit.checker.695",
    "an export has no review of a joined check":
        "take_in add approve join doubt.11 edit.root.0",
    "a minor edit takes a partner's rating out of the headline of joined checks":
        "add.editor.desk.863 approve.root.613 partner_judges.editor.desk.542 "
        "take_in.archivist.raw.528 join.editor.node.730 edit.checker.desk.36",
    "a hidden verdict takes along the version before its minor edit":
        "add.root.desk.793 edit.editor.raw.870 hide_verdict.10",
    "a hidden correction is exposed":
        "take_in judge.root.10 hide_verdict.10 second_opinion",
    "a feed keeps its ids in a move": "take_in.editor take_in.root take_in.checker move",
    "a replaced verdict lends no date":
        "take_in.10 reword judge.root judge.root.desk.10",
    "an expelled desk stays out":
        "add approve ally part partner_judges.20 answer back_up ally add restore",
    "a move keeps hours, hidings and imports": """
        take_in.editor.desk revoke add approve add schedule hide.1 take_in.10 mirror
        move night take_in.20 partner_judges.22 restore""",
}

# Random weeks that have failed, cut down to the steps that matter. The steps are kept
# because a seed gives another week as soon as an action is added. The seeds of the
# last four are not known.
FOUND = {
    "seed 192: only a partner's own chain leads to a wording that is taken down":
        "take_in.archivist.desk.684 partner_judges.checker.261 drop.editor.node.815 "
        "reword.editor.273 take_down.root.90",
    "seed 368: a new source stays behind when a colleague replaces its edit":
        "add.root.node.694 source.checker.388 judge.checker.desk.614 "
        "judge.archivist.desk.660 approve.editor.altered.524",
    "seed 378: a draft that an operator has erased is written anew":
        "add.editor.desk.782 erase.editor.node.420 reword.checker.desk.431 "
        "judge.editor.node.698 approve.root.node.245 unerase.editor",
    "seed 400: the columns move when a partner's verdict is set apart":
        "add.archivist.desk.691 approve.root.77 judge.archivist.desk.735 add.root.node.487 "
        "partner_judges.root.43 join.root.desk.588 edit.checker.node.692",
    "seed 1004: only the desk's own chain leads with the copy of a draft":
        "add.editor.940 judge.archivist.desk.437 approve.editor.268 withdraw.editor.node.367 "
        "black_out.root.desk.875",
    "seed 1109: an altered client erases both versions of a minor edit":
        "take_in.editor.63 edit.checker.5 withdraw.editor.raw.191",
    "seed 1175: a hidden draft gets a verdict without its hidden source":
        "add.editor.node.922 hide.editor.node.872 judge.editor.node.813",
    "seed 9100: a correction takes a partner's rating out of the headline of joined checks":
        "add.editor.desk.863 approve.root.613 partner_judges.editor.desk.542 "
        "take_in.archivist.raw.528 join.editor.node.730 edit.checker.desk.536",
    "seed 457598753: a neighbour's erasure reaches only its own private note":
        "add.archivist.desk.432 approve.root.command.78 take_down.neighbour.command.645 "
        "erase.neighbour.altered.879",
    "seed 460670188: a black-out keeps a hidden draft with its later wording":
        "add.archivist.command.954 hide.operator.desk.644 reword.checker.command.624 "
        "black_out.editor.node.686 judge.checker.node.289 approve.editor.raw.176 unhide",
    "seed 517926849: a minor edit leaves the notice of an earlier retraction":
        "take_in.editor.462 withdraw.editor.568 judge.root.raw.961 edit.checker.660",
    "seed 971085573: a minor edit keeps the order of the desks":
        "add.checker.623 approve take_in.archivist.614 join.root.601 partner_judges.27 "
        "edit.editor.661",
    "seed 1528756125: a check is erased on which a neighbour has a private note":
        "take_in.archivist.desk.599 take_down.neighbour.node.984 steal.operator.altered.651 "
        "erase.root.command.723",
    "seed 3535231739: a client erases a verdict with the version before its minor edit":
        "add.root.desk.793 edit.editor.raw.870 withdraw.root.desk.273",
    "seed 3536861010: a verdict on earlier words stays out when its correction is withdrawn":
        "take_in.checker.desk.780 take_in.editor.command.29 withdraw.root.desk.554",
    "seed 4155087011: a partner's verdict that is set apart no longer dates a correction":
        "add.checker.desk.208 approve.editor.desk.796 edit.root.node.612 night.editor.246 "
        "partner_judges.neighbour.node.336 edit.editor.node.459",
    "a waiting verdict brings no retracted rating back":
        "add approve judge.checker withdraw approve judge.checker.10 approve",
    "a withdrawn claim is erased and given anew":
        "add approve partner_judges drop.editor.170 erase.editor.330 reword.root.413",
    "an erased check's later verdict stays off the page of a joined one":
        "take_in add approve erase join judge.root",
    "a black-out leaves a wording that only an operator has erased":
        "add approve erase reword.root.10 black_out.root",
}
