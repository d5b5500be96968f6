#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Copies tools of this machine into a bare system, with commands for them in its
# /usr/local/bin. The PATH says which ones, and each tool says where its files are.
#
#   tools/lend_tools.sh SYSTEM gcc|cmake|node|python...
#
# The system gets no header or pkg-config file but the compiler's own, and finds no
# library but those that a tool needs to start. So a build there still needs every
# package. Files keep their paths and times, and so ccache knows the compiler.
set -eu

system=$(cd "$1" && pwd)
shift
# pyenv chooses Python by .python-version.
cd "$(dirname "$0")/.."
libraries=/usr/local/lib/lent

# copy PATH [OPTION-OF-TAR]...
copy()
{
    path=$(realpath "$1")
    shift
    tar -C / --format=posix --anchored "$@" -cf - "${path#/}" |
        tar -C "$system" --keep-directory-symlink -xf -
    test -e "$system$path"
}

# Gives the system the shared libraries that it lacks to start a program.
copy_libraries()
{
    lacking=$(chroot "$system" ldd "$1" 2>/dev/null | sed -n 's/ => not found//p')
    [ -n "$lacking" ] || return 0
    mkdir -p "$system$libraries"
    for name in $lacking; do
        cp "$(ldd "$1" | sed -n "s|^.$name => \(.*\) (.*|\1|p")" "$system$libraries/$name"
    done
    # The name sorts last, so that a package's library goes first.
    echo $libraries >"$system/etc/ld.so.conf.d/zz-lent.conf"
    chroot "$system" ldconfig
    copy_libraries "$1"
}

# copy_tool PROGRAM PART...: a tool in a folder of its own is copied with that
# folder. Of a folder that it shares with other software, only its parts are.
copy_tool()
{
    prefix=$(realpath "$1")
    prefix=${prefix%/bin/*}
    case $prefix in
    '' | /usr | /usr/local | "${HOME:-}" | "${HOME:-}/.local") ;;
    *)
        copy "$prefix" --exclude="${prefix#/}/include" --exclude='*/pkgconfig' \
            --exclude="${prefix#/}/lib/cmake" --exclude='*/site-packages/*'
        set -- "$1"
        ;;
    esac
    for part in "$@"; do
        copy "$part"
        if [ -f "$part" ]; then
            copy_libraries "$(realpath "$part")"
        fi
    done
}

# offer COMMAND FILE
offer()
{
    file=$(realpath "$2")
    [ -e "$system$file" ] || copy "$file"
    [ "$file" = "/usr/local/bin/$1" ] || ln -sf "$file" "$system/usr/local/bin/$1"
}

# The commands may be scripts that start the compiler. Without an assembler and a
# linker of its own, it takes those of the system's binutils.
lend_gcc()
{
    driver=$(command -v "$(gcc -v 2>&1 | sed -n 's/^COLLECT_GCC=//p')")
    proper=$(gcc -print-prog-name=cc1)
    copy_tool "$driver" "$proper" "${proper%/*}" "$(dirname "$(gcc -print-libgcc-file-name)")"
    offer gcc "$(command -v gcc)"
    offer cc "$(command -v "${CC:-cc}")"
}

lend_cmake()
{
    printf '%s\n' 'message("${CMAKE_COMMAND}\n${CMAKE_ROOT}")' >"$system/tmp/where.cmake"
    where=$(cmake -P "$system/tmp/where.cmake" 2>&1)
    rm "$system/tmp/where.cmake"
    programs=$(dirname "$(echo "$where" | head -n 1)")
    copy_tool "$programs/cmake" "$programs/cpack" "$programs/ctest" \
        "$(echo "$where" | tail -n 1)"
    for command in cmake cpack ctest; do
        offer $command "$programs/$command"
    done
}

lend_node()
{
    node=$(node -p process.execPath)
    npm=$(realpath "${node%/*}/npm")
    copy_tool "$node" "${npm%/bin/*}"
    offer node "$node"
    offer npm "$npm"
    offer npx "${node%/*}/npx"
}

lend_python()
{
    python=$(python3 -c 'import sys; print(sys._base_executable)')
    standard=$(python3 -c 'import os; print(os.path.dirname(os.path.realpath(os.__file__)))')
    copy_tool "$python" "$standard" "$standard"/lib-dynload/*.so
    offer python3 "$python"
}

for tool in "$@"; do
    case $tool in
    gcc | cmake | node | python) "lend_$tool" ;;
    *)
        echo "usage: tools/lend_tools.sh SYSTEM gcc|cmake|node|python..." >&2
        exit 2
        ;;
    esac
done
