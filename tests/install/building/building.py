# SPDX-License-Identifier: Apache-2.0
"""What a newcomer sees of the build: progress, warnings and missing libraries."""
import os
import pathlib
import shutil
import subprocess

from driver import SOURCE, main, same
from driver.programs import execute

PROGRESS = SOURCE / "tools/progress.sh"


def configure(folder, preset, *options, code=0, **variables):
    env = {name: value for name, value in os.environ.items()
           if name != "ASSAY_WERROR"}
    return execute(["cmake", "--preset", preset, "-B", f"{folder}/build", *options],
                   code, cwd=SOURCE, env={**env, **variables})


def all_missing_libraries_are_named_at_once(folder, _start):
    for name, version in ("libsodium", "1.0.18"), ("zlib", "1.2"), ("lmdb", "0.1"):
        pathlib.Path(folder, f"{name}.pc").write_text(
            f"Name: {name}\nDescription: A library.\nVersion: {version}\n")
    said = configure(folder, "debug", f"-DCMAKE_FIND_ROOT_PATH={folder}",
                     "-DASSAY_OPTIONAL_LIBRARIES=ON",
                     "-DCMAKE_FIND_ROOT_PATH_MODE_LIBRARY=ONLY", code=1,
                     PKG_CONFIG_LIBDIR=folder, PKG_CONFIG_PATH="").stderr
    same(said.count("CMake Error"), 1)
    for name in "lmdb>=", "libuv>=", "libcurl>=", "expat>=", "wslay", "cmocka":
        assert name in said, said
    assert "libsodium" not in said and "zlib" not in said, said


def an_lmdb_with_other_files_is_refused(folder, _start):
    for version, code in ("0.9.90", 1), ("1.0.0", 1), ("0.9.70", 0):
        place = pathlib.Path(folder, version)
        place.mkdir()
        (place / "lmdb.pc").write_text(f"Name: lmdb\nDescription: A library.\nVersion: {version}\n")
        said = configure(place, "debug", "-DASSAY_TESTS=OFF", "-DASSAY_PROGRAMS=OFF", code=code,
                         PKG_CONFIG_PATH=str(place)).stderr
        same(f"needs LMDB 0.9, but found {version}" in said, code == 1)


def warnings_are_errors_only_on_request(folder, _start):
    commands = pathlib.Path(folder, "build/compile_commands.json")
    libraries = ["-DASSAY_TESTS=OFF", "-DASSAY_PROGRAMS=OFF"]
    configure(folder, "debug", *libraries, ASSAY_WERROR="ON")
    assert "-Werror" in commands.read_text()
    configure(folder, "debug", *libraries)
    assert "-Werror" not in commands.read_text()


def stand_ins(folder, **outputs):
    """An environment in which each named program only prints its output."""
    for name, output in outputs.items():
        path = pathlib.Path(folder, name)
        path.write_text(f"#!/bin/sh\necho '{output}'\n" if output else "#!/bin/sh\nexit 127\n")
        path.chmod(0o700)
    return {"PATH": f"{folder}:{os.environ['PATH']}"}


def old_tools_are_named_before_anything_is_installed(folder, _start):
    # The clone lacks tools/install_deps.sh, so going on would add a message.
    clone = pathlib.Path(folder, "clone")
    (clone / "tools").mkdir(parents=True)
    for name in "run", "test", "tools/check_tools.sh", ".python-version":
        shutil.copy(SOURCE / name, clone / name)
    env = stand_ins(folder, cc="15.2.0", cmake="cmake version 4.3.9", node="v9.1.0", python3="")
    advice = " on the PATH; see docs/engineers/building.md.\n"
    for script, tools in (
            ("run", "GCC 16 (found 15.2.0) and CMake 4.4 (found 4.3.9)"),
            ("test", "GCC 16 (found 15.2.0), CMake 4.4 (found 4.3.9), "
                     "Node.js 26 (found 9.1.0) and Python 3.15 (found none)")):
        done = execute([clone / script], 4, env=env)
        same(done.stdout + done.stderr, f"Assay needs {tools}{advice}")
    assert not (clone / "build").exists()
    env = stand_ins(folder, cc="16.0.0", cmake="cmake version 4.10.0", node="v100.0.0",
                    python3="Python 3.15.0")
    execute([clone / "tools/check_tools.sh", "cc", "cmake", "node", "python"], 0, env=env)


def cmake_refuses_an_old_gcc(folder, _start):
    compiler = pathlib.Path(folder, "old-gcc")
    compiler.write_text('#!/bin/sh\nexec gcc -U__GNUC__ -D__GNUC__=15 "$@"\n')
    compiler.chmod(0o700)
    said = configure(folder, "debug", f"-DCMAKE_C_COMPILER={compiler}", code=1).stderr
    assert "Assay needs GCC 16" in said and "is version 15." in " ".join(said.split()), said


def a_package_has_no_search_path(folder, _start):
    for options, code in ([], 0), (["-Wl,-rpath,/opt/compiler/lib"], 1):
        program = pathlib.Path(folder, f"{code}/programs/usr/bin/assay")
        program.parent.mkdir(parents=True)
        execute(["gcc", "-x", "c", "-", "-o", program, *options], 0, stdin="int main() {}")
        said = execute(["cmake", f"-DCPACK_TEMPORARY_DIRECTORY={folder}/{code}",
                        f"-DCPACK_PACKAGE_DIRECTORY={folder}", "-DCPACK_COMPONENTS_ALL=programs",
                        "-P", SOURCE / "packaging/debian/finish.cmake"], code).stderr
        same("/opt/compiler/lib" in said, code == 1)


def progress_shows_while_the_build_runs(folder, _start):
    gate, log = pathlib.Path(folder, "gate"), pathlib.Path(folder, "log")
    os.mkfifo(gate)
    pathlib.Path(folder, "build.ninja").write_text(
        "rule run\n  command = $line\n"
        "build first: run\n  line = touch first\n"
        "build second: run first\n  line = cat gate; false\n")
    with subprocess.Popen([PROGRESS, log, "ninja"], cwd=folder, text=True,
                          stdout=subprocess.PIPE) as build:
        first = build.stdout.readline()
        gate.write_text("The reason.")
        build.communicate()
    same((first.split(), build.returncode), (["compiling", "50%"], 1))
    assert "The reason." in log.read_text()


def progress_reads_apt_in_any_locale(folder, _start):
    lines = ("dlstatus:3:12,5000:Datei 3\\npmstatus:libc6:amd64:40.0000:A 1.2\\n"
             "pmstatus:gcc:41.0000:B\\npmstatus:odd\\nno line end")
    shown = execute([PROGRESS, f"{folder}/log", "printf", lines], 0).stdout
    same(shown.split(), ["downloading", "12%", "installing", "40%"])


def on_a_relative(folder, lacking, code, **variables):
    """Runs install_deps.sh with an apt that knows only this folder, where all
    packages count as installed but those that are lacking."""
    script = SOURCE / "tools/install_deps.sh"
    names = set(execute([script, "--list", "build", "test"], 0).stdout.split()) - lacking
    entry = "Package: {}\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: a\n"
    for name, text in {
        "status": "".join(f"{entry}Status: install ok installed\n\n".format(name)
                          for name in names),
        "Packages": entry.format("gcc"),
        "sources.list": f"deb [trusted=yes] file:{folder} ./\n",
        "apt.conf": 'APT::Get::Simulate "1"; APT::Sandbox::User "root";' + "".join(
            f'Dir::{key} "{folder}";' for key in ("Etc", "State", "Cache", "Log")) +
            f'Dir::State::status "{folder}/status";',
        "sudo": "#!/bin/sh\nexit 1\n",
    }.items():
        pathlib.Path(folder, name).write_text(text)
    pathlib.Path(folder, "sudo").chmod(0o700)
    env = {"PATH": f"{folder}:{os.environ['PATH']}", "DPKG_ADMINDIR": folder,
           "APT_CONFIG": f"{folder}/apt.conf", **variables}
    execute(["apt-get", "update"], 0, env=env)
    return execute([script, "build", "test"], code, env=env)


def only_optional_packages_are_left_out(folder, _start):
    said = on_a_relative(folder, {"chromium", "libheif-dev"}, 0).stdout
    same(said.splitlines()[1:], ["  libheif-dev chromium"])
    assert "liblmdb-dev" in on_a_relative(folder, {"chromium", "liblmdb-dev"}, 4).stderr
    assert "chromium" in on_a_relative(folder, {"chromium"}, 4, CI="true").stderr


def a_clone_made_on_windows_keeps_its_line_ends(folder, _start):
    files = {"run": b"#!/bin/sh\ntrue\n", "saved.csv": b"a,b\r\n1,2\r\n"}
    git = ["git", "-C", folder, "-c", "core.autocrlf=true", "-c", "core.eol=crlf"]
    shutil.copy(SOURCE / ".gitattributes", folder)
    for name, content in files.items():
        pathlib.Path(folder, name).write_bytes(content)
    for words in ["init"], ["add", "."], ["checkout-index", "--all", "--prefix=clone/"]:
        execute([*git, *words], 0)
    same({name: pathlib.Path(folder, "clone", name).read_bytes() for name in files}, files)


main([only_optional_packages_are_left_out, a_clone_made_on_windows_keeps_its_line_ends,
      all_missing_libraries_are_named_at_once, warnings_are_errors_only_on_request,
      progress_shows_while_the_build_runs, progress_reads_apt_in_any_locale,
      an_lmdb_with_other_files_is_refused, old_tools_are_named_before_anything_is_installed,
      cmake_refuses_an_old_gcc, a_package_has_no_search_path])
