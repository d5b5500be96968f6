#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Builds assay and assayd of a released commit, from the clone's own history,
# into $RELEASED_DIR, unless they are there. All presets share that folder. The
# release's sources stay in source/, for the tests that run its JavaScript.
#
#   build.sh COMMIT
set -eu

commit=$1

# Without the sources there is nothing to test against, except in CI, whose
# clone must have them.
give_up()
{
    echo "The release $commit can't be built: $1."
    test "${CI:-}" != true || exit 1
    exit 77
}

mkdir -p "$RELEASED_DIR"
exec 9>"$RELEASED_DIR/lock"
flock 9
if [ -d "$RELEASED_DIR/source" ] && [ -x "$RELEASED_ASSAYD" ]; then
    exit 0
fi

command -v git >/dev/null || give_up "git is not installed"
# The clone may belong to another user than the one who runs this.
in_clone()
{
    git -c safe.directory='*' -C "$ASSAY_SOURCE_DIR" "$@"
}
test -e "$ASSAY_SOURCE_DIR/.git" ||
    give_up "these sources are not a git clone"
in_clone cat-file -e "$commit^{commit}" 2>/dev/null ||
    give_up "this clone does not have that commit; git fetch --unshallow gets it"

cd "$RELEASED_DIR"
rm -rf source build "$RELEASED_ASSAYD"
trap 'rm -rf build' EXIT HUP INT TERM
mkdir source
in_clone archive "$commit" | tar -x -C source
# Optimising and debug information would take most of the time.
cmake -G Ninja -S source -B build -D CMAKE_BUILD_TYPE=Debug \
    -D CMAKE_C_FLAGS_DEBUG='-O0 -pipe' -D ASSAY_TESTS=OFF 9>&-
cmake --build build --target assay assayd 9>&-
mv build/cli/assay "$RELEASED_ASSAY"
mv build/node/assayd "$RELEASED_ASSAYD"
