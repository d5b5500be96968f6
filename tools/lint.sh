#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the linters that need no build, all of them even if one fails. clang-tidy is
# in tidy.py, and ESLint and tsc are tests.
set -eu

cd "$(dirname "$0")/.."

check_format()
{
    git grep --untracked -z -l '' -- '*.c' '*.h' |
        xargs -0 clang-format-22 --dry-run -Werror
}

check_python()
{
    git grep --untracked -z -l '' -- '*.py' | xargs -0 tools/python.sh -m pyflakes
}

# Of the tools that have any types.
check_python_types()
{
    git grep --untracked -z -l -e ') -> ' -- 'tools/*.py' |
        xargs -0 tools/python.sh -m mypy --strict --cache-dir build/mypy
}

check_shell()
{
    git grep --untracked -z -l -E '^#!/bin/(ba)?sh' -- ':!*.py' ':!*.md' ':!tests/fuzz' |
        xargs -0 shellcheck --severity=warning
}

failed=
for check in check_format check_python check_python_types check_shell \
    tools/check_source.sh tools/check_quotes.py; do
    $check || failed="$failed $check"
done
if [ -n "$failed" ]; then
    echo "These checks failed:$failed"
    exit 1
fi
