#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Installs tools from conda-forge with micromamba, for a Debian whose own are too
# old. FOLDER/bin then has their commands and no others; put it first on the PATH.
#
#   tools/conda_tools.sh FOLDER [gcc|g++|cmake|node|python]...      no tool: all
set -eu

usage()
{
    echo "usage: tools/conda_tools.sh FOLDER [gcc|g++|cmake|node|python]..." >&2
    exit 2
}

case ${1:--} in -*) usage ;; esac
folder=$(realpath -m "$1")
shift
[ $# -gt 0 ] || set -- gcc g++ cmake node python
machine=$(uname -m)
platform=linux-${machine#x86_}
compilers=$folder/gcc/bin/$machine-conda-linux-gnu

if ! command -v micromamba >/dev/null; then
    echo "This needs micromamba on the PATH; see https://mamba.readthedocs.io/." >&2
    exit 4
fi

# fetch ENVIRONMENT PACKAGE. The compiler's environment gets no other tool, since
# the linker would find that tool's libraries there.
fetch()
{
    action=create
    [ ! -d "$folder/$1/conda-meta" ] || action=install
    micromamba $action --quiet --yes --prefix "$folder/$1" \
        --override-channels --channel conda-forge "$2"
}

# link ENVIRONMENT COMMAND...
link()
{
    environment=$1
    shift
    for command in "$@"; do
        ln -sf "$folder/$environment/bin/$command" "$folder/bin/"
    done
}

# wrap COMPILER ALIAS. Conda's compiler is made for conda's own C library, and its
# file "specs" puts its folder into each program's search path. Ours must use
# Debian's libraries. Only the sanitizers' libraries come from the compiler.
wrap()
{
    rm -f "$folder"/gcc/lib/gcc/*/*/specs
    cat >"$folder/bin/$1" <<END
#!/bin/sh
case "\$*" in *-fsanitize=*) set -- "\$@" "-Wl,-rpath,$folder/gcc/lib" ;; esac
exec "$compilers-$1" --sysroot=/ "\$@"
END
    chmod 755 "$folder/bin/$1"
    ln -sf "$1" "$folder/bin/$2"
}

mkdir -p "$folder/bin"
for tool in "$@"; do
    case $tool in
    gcc)
        fetch gcc "gcc_impl_$platform=16"
        wrap gcc cc
        ln -sf "$compilers-gcov" "$folder/bin/gcov"
        ;;
    g++)
        fetch gcc "gxx_impl_$platform=16"
        wrap g++ c++
        ;;
    cmake)
        fetch cmake cmake=4.4
        link cmake cmake cpack ctest
        ;;
    node)
        fetch node nodejs=26
        link node node npm npx
        ;;
    python)
        fetch python "python=$(cat "$(dirname "$0")/../.python-version")"
        link python python3
        ;;
    *) usage ;;
    esac
done
echo "Now run: export PATH=\"$folder/bin:\$PATH\""
