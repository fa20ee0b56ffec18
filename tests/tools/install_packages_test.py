"""Tests tools/install_packages on a PATH where apt, sudo and the service managers are mocks."""
import functools
import hashlib
import http.server
import os
import pathlib
import shutil
import subprocess
import tempfile
import threading
import unittest

import suite

REAL_PROGRAMS = ["bash", "cat", "chmod", "env", "grep", "ln", "mkdir", "mktemp", "rm", "sed", "sort", "tail",
                 "install", "realpath", "sha256sum"]
SERVICE_MANAGERS = ["systemctl", "service", "update-rc.d", "invoke-rc.d"]
NOBODY = 65534
MAKE_PROGRAM = r"""make() { mkdir -p "${1%/*}"; printf '#!/bin/sh\necho %s\n' "$2" >"$1"; chmod +x "$1"; }; """
MOCKS = {
    "sudo": 'case $1 in -n | -v) exit 0 ;; esac; exec "$@"',
    "uname": 'case $1 in -s) echo Linux ;; -m) echo aarch64 ;; esac',
    "getconf": 'echo "glibc ${GLIBC:-2.36}"',
    "apt-cache": """if [ "$1" = show ]; then
          grep -q "^apt-get update" "$HOME/calls" || exit 100
          case " ${NOT_OFFERED-g++-16} " in *" $2 "*) echo "Package: like-$2" ;; *) echo "Package: $2" ;; esac; exit
        fi
        shift; for name; do
          version=1; [ "$name" = "$UPDATED" ] && [ "$(grep -c "^apt-get install.* $name" "$HOME/calls")" -lt 2 ] && version=2
          printf '%s:\\n  Installed: 1\\n  Candidate: %s\\n  Version table:\\n' "$name" $version
        done""",
    "dpkg": "echo amd64",
    "dpkg-query": """installed=" $(grep "^apt-get install" "$HOME/calls" | sed 's/$/ /')"
        for name; do case $installed in *" $name "*) echo "installed $name" ;; esac; done""",
    "g++": 'echo "${GCC:-16.1.0}"',
    "apt-get": """[ "$1" != "$FAILING" ] || { echo "E: $1 failed"; exit 100; }
        case $1 in
          indextargets) echo "${MIRROR-file:/mirror/}" ;;
          update) [ "$2" != -c ] || cat "${3%/*}/sources.list" >>"$HOME/calls" ;;
          download) : >package.deb ;;
        esac""",
    "dpkg-deb": MAKE_PROGRAM + """make "$3/usr/bin/kubectl" "${PACKAGED_KUBECTL:-v1.32.3}"
        make "$3/usr/bin/etcd" 3.4.23; make "$3/usr/lib/go-1.27/bin/go" go1.27.1""",
    "python3": MAKE_PROGRAM + """case "$1 $2" in
        --version*) echo "Python ${PYTHON:-3.15.1}" ;;
        -c*) [ -z "$LACKS_YAML" ] ;;
        "-m venv") make "$4/bin/pip" installed ;;
        esac""",
    "node": 'echo "v${NODE:-26.0.0}"',
    "cmake": '[ "$1" = --version ] && echo "cmake version ${CMAKE:-4.10.0}"',
    "npm": "",
    **dict.fromkeys(SERVICE_MANAGERS, ""),
}
MICROMAMBA = MAKE_PROGRAM + 'name=${4##*/}; make "$4/bin/${name%-v*}" v1.36.0'


class InstallPackagesTest(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="with space ")))
        self.user = NOBODY if os.geteuid() == 0 else None  # root would not need sudo
        (self.home / "bin").mkdir()
        (self.home / "calls").touch()
        if self.user:
            os.chown(self.home, self.user, -1)
            os.chown(self.home / "calls", self.user, -1)
        shutil.copy(suite.ROOT / "tools/install_packages", self.home)
        shutil.copy(suite.ROOT / "tools/toolchain.sh", self.home)
        shutil.copytree(suite.ROOT / "tools/installing", self.home / "installing")
        for name in REAL_PROGRAMS:
            (self.home / "bin" / name).symlink_to(shutil.which(name))
        for name, script in MOCKS.items():
            self.mock(name, script)

    def mock(self, name, script):
        (self.home / "bin" / name).write_text(f'#!/bin/sh\necho "{name} $*" >>"$HOME/calls"\n{script}\n')
        (self.home / "bin" / name).chmod(0o755)

    def install(self, *arguments, code=0, **variables):
        run = subprocess.run([self.home / "install_packages", *arguments], capture_output=True, text=True, cwd=self.home,
                             user=self.user, env={"HOME": self.home, "PATH": self.home / "bin", **variables})
        self.assertEqual(run.returncode, code, run.stderr)
        return run.stdout + run.stderr

    def calls(self, *beginnings):
        return [line for line in (self.home / "calls").read_text().splitlines() if line.startswith(beginnings)]

    def installed(self):
        return set(" ".join(self.calls("apt-get install")).split())

    def cached(self, cache=".cache"):
        """What each program in the cache prints."""
        return {program.name: subprocess.check_output([program], text=True).strip()
                for program in (self.home / cache).glob("kubeloop/tools/bin/*")}

    def test_etcd_and_kubectl_are_unpacked_without_root_and_no_service_changes(self):
        self.install("--tests")
        self.assertEqual(self.cached(), {"etcd": "3.4.23", "kubectl": "v1.32.3"})
        self.assertFalse(self.installed() & {"etcd-server", "kubernetes-client", "kubectl"})
        self.assertEqual(self.calls(*SERVICE_MANAGERS), [])
        probe, *as_root = self.calls("sudo")
        self.assertEqual(probe, "sudo -n true")
        self.assertEqual([call.split("apt-get ")[1].split()[0] for call in as_root], ["update", "install"])
        self.assertRegex(self.calls("deb ")[0], r"signed-by=.*\] file:/mirror/ trixie main$")

    def test_a_second_run_calls_neither_apt_nor_sudo(self):
        self.install("--tests")
        first = self.calls("apt-get", "sudo")
        self.install("--tests")
        self.assertEqual(self.calls("apt-get", "sudo"), first)

    def test_each_option_adds_only_its_own_packages(self):
        steps = [([], {"ninja-build"}), (["--tests"], {"doctest-dev"}), (["--packaging"], {"patchelf"}),
                 (["--profiling"], {"llvm-22", "libclang-rt-22-dev"}), (["--playground"], {"gcc", "dpkg-dev"}),
                 (["--ci"], {"clang-tidy-22", "shellcheck"})]
        for arguments, packages in steps:
            self.assertFalse(packages & self.installed(), arguments)
            self.assertEqual(self.calls("npm", "python3 -m"), [])
            self.install(*arguments)
            self.assertLessEqual(packages, self.installed())

    def test_ci_includes_tests_packaging_and_a_recent_go(self):
        self.mock("go", "echo go version go1.19.8 linux/amd64")
        self.install("--ci")
        self.assertLessEqual({"doctest-dev", "patchelf", "llvm-22", "libclang-rt-22-dev"}, self.installed())
        self.assertEqual(self.cached()["go"], "go1.27.1")
        self.assertIn("eslint", self.calls("npm install")[0])

    def test_suitable_programs_on_the_path_are_used(self):
        for name, version in {"kubectl": "v1.27.0", "etcd": "", "helm": "", "go": "go1.27.0"}.items():
            self.mock(name, f"echo {version}")
        self.mock("micromamba", MICROMAMBA)
        self.install("--ci")
        self.assertEqual(self.cached(), {})

    def test_an_old_cmake_python_or_node_is_named_or_comes_from_conda_forge(self):
        self.assertIn("no CMake 4.4 or newer", self.install(code=3, CMAKE="3.25.1"))
        self.install(PYTHON="3.11.2")
        for old in ({"PYTHON": "3.9.2"}, {"NODE": "18.20.4"}):
            self.assertIn("no Python 3.15 and Node.js 26 or newer", self.install("--tests", code=3, **old))
        self.mock("micromamba", MICROMAMBA)
        self.install("--tests", CMAKE="4.3.9", NODE="24.1.0")
        self.assertEqual(self.environments()[:2], ["cmake", "test-programs"])

    def test_the_tests_get_pyyaml_if_python_lacks_it(self):
        self.install("--tests")
        self.assertEqual(self.calls("python3 -m"), [])
        self.install("--tests", LACKS_YAML="1")
        self.assertRegex(self.calls("python3 -m")[0], "pip install .*kubeloop/python-packages PyYAML==")

    def test_an_old_kubectl_on_the_path_is_not_used(self):
        self.mock("kubectl", "echo 'Client Version: version.Info{GitVersion:\"v1.26.9\"}'")
        self.install(XDG_CACHE_HOME=self.home / "elsewhere")
        self.assertEqual(self.cached("elsewhere"), {"kubectl": "v1.32.3"})

    def test_an_old_kubectl_from_the_mirror_is_rejected(self):
        self.assertIn("no kubectl 1.27 or newer", self.install(PACKAGED_KUBECTL="v1.20.2"))
        self.assertEqual(self.cached(), {})

    def test_micromamba_gets_helm_and_without_a_debian_mirror_kubectl(self):
        self.mock("micromamba", MICROMAMBA)
        self.install("--tests", MIRROR="")
        self.assertEqual(set(self.cached()), {"etcd", "helm", "kubectl"})
        self.assertEqual(["--override-channels -c conda-forge " in call for call in self.calls("micromamba")], [True] * 2)
        self.assertIn(" kubernetes-client=1.36", self.calls("micromamba")[0])

    def test_a_kubectl_of_another_version_is_named_and_is_replaced_after_an_upgrade(self):
        self.assertIn("no kubectl v1.36.3: the one in", self.install())
        self.mock("micromamba", MICROMAMBA)
        self.assertEqual((self.install(), self.cached()), ("", {"kubectl": "v1.32.3"}))
        (self.home / ".cache/kubeloop/tools/kubectl-tried").unlink()  # as earlier releases leave the cache
        self.assertNotIn("no kubectl", self.install())
        self.assertEqual(self.cached(), {"kubectl": "v1.36.0"})

    def test_no_package_is_removed(self):
        self.mock("busybox", "")
        self.install("--tests")
        self.assertNotIn("busybox", self.installed())
        (self.home / "bin/busybox").unlink()
        self.install("--tests")
        self.assertIn("busybox", self.installed())
        self.assertEqual([" --no-remove " in call for call in self.calls("apt-get install")], [True] * 2)

    def test_packaging_gets_the_cxx_runtime_or_says_what_follows_without_it(self):
        self.assertIn("packages will need this machine's glibc", self.install("--packaging"))
        self.mock("micromamba", MAKE_PROGRAM + 'make "$4/lib/libstdc++.so.6"')
        for _ in range(2):
            self.assertNotIn("glibc", self.install("--packaging"))
        self.assertEqual(["conda-forge libstdcxx=" in call for call in self.calls("micromamba")], [True])

    def test_only_packaging_installs_the_update_of_a_library(self):
        self.install("--ci")
        self.install("--tests", UPDATED="libssl-dev")
        self.assertEqual(len(self.calls("apt-get install")), 1)
        for _ in range(2):
            self.install("--packaging", UPDATED="libssl-dev")
        self.install("--ci", UPDATED="zlib1g-dev")
        self.assertEqual([call.split("recommends ")[1] for call in self.calls("apt-get install")[1:]],
                         ["libssl-dev", "zlib1g-dev"])

    @unittest.skipUnless(shutil.which("dpkg-query") and shutil.which("objdump"), "needs Debian with binutils")
    def test_a_library_with_an_update_is_not_bundled(self):
        (self.home / "package/bin").mkdir(parents=True)
        shutil.copy(shutil.which("openssl"), self.home / "package/bin")
        (self.home / "bin/dpkg-query").unlink()
        (self.home / "bin/uname").unlink()
        (self.home / "bin/cmake").unlink()
        self.mock("patchelf", "")
        for candidate, code in (("$(case $2 in libssl*) echo 2 ;; *) echo 1 ;; esac)", 1), ("1", 0)):
            self.mock("apt-cache", f'echo "$2:"; echo "  Installed: 1"; echo "  Candidate: {candidate}"')
            run = subprocess.run(["cmake", f"-DCPACK_TEMPORARY_DIRECTORY={self.home}/package", "-DCPACK_KUBELOOP_STRIP=strip",
                                  "-P", suite.ROOT / "cmake/package_contents.cmake"], capture_output=True, text=True,
                                 env={"HOME": self.home, "PATH": f"{self.home}/bin:{os.environ['PATH']}"})
            self.assertEqual(run.returncode, code, run.stderr)
            self.assertEqual("has an update" in run.stderr, code == 1, run.stderr)
            self.assertEqual(any(self.home.glob("package/lib/kubeloop/libssl*")), code == 0)

    def test_failed_downloads_say_what_is_skipped(self):
        printed = self.install("--tests", FAILING="download")
        for text in ("E: download failed", "no kubectl 1.27", "no etcd", "no helm"):
            self.assertIn(text, printed)
        self.assertEqual(self.cached(), {})

    def test_a_failure_to_get_what_is_required_is_an_error(self):
        self.assertIn("E: install failed", self.install(code=1, FAILING="install"))
        self.assertIn("no Go 1.27", self.install("--ci", code=1, FAILING="download"))

    def test_without_sudo_it_names_the_packages(self):
        (self.home / "bin/sudo").unlink()
        self.assertRegex(self.install(code=3), "missing packages: .*ninja-build")
        self.assertEqual(self.calls("apt-get"), [])

    def test_the_compilers_and_boost_suit_the_release(self):
        clang = {"clang-22", "lld-22"}
        self.mock("kubectl", "echo v1.36.0")
        self.mock("micromamba", MICROMAMBA)
        for variables, wanted in [({"GLIBC": "2.36", "NOT_OFFERED": ""}, {*clang, "libboost1.81-dev"}),
                                  ({"GLIBC": "2.39", "NOT_OFFERED": "clang-22"}, {"lld", "libboost-dev"}),
                                  ({"GLIBC": "2.41", "CXX": "g++"}, {"lld", "libboost-dev"}),
                                  ({"GLIBC": "2.43", "NOT_OFFERED": "", "GCC": "15.2.0"}, {*clang, "g++-16", "libboost-dev"})]:
            (self.home / "calls").write_text("")
            self.install(**variables)
            self.assertEqual(self.installed() & {*clang, "lld", "g++-16", "libboost-dev", "libboost1.81-dev"}, wanted, variables)

    def test_an_old_gcc_is_named_or_a_new_one_comes_from_conda_forge_for_the_libraries_of_the_system(self):
        self.assertIn("no GCC 16 or newer", self.install(code=3, GCC="12.2.0"))
        self.assertNotIn("g++-16", self.installed())
        self.mock("micromamba", MAKE_PROGRAM + """make "$4/bin/aarch64-conda-linux-gnu-g++" '16.2.0 "$@"'
            make "$4/lib/gcc/aarch64/16.2.0/specs" """)
        for _ in range(2):
            self.install(GCC="12.2.0")
        self.assertEqual([call.split()[-1] for call in self.calls("micromamba") if "gxx" in call], ["gxx_impl_linux-aarch64=16"])
        gcc = self.home / ".cache/kubeloop/gcc"
        self.assertEqual(subprocess.check_output([gcc / "wrappers/g++-16", "a.cpp"], text=True), "16.2.0 --sysroot=/ a.cpp\n")
        self.assertEqual(list(gcc.rglob("specs")), [])

    def test_an_old_release_and_a_mac_are_told_before_anything_is_installed(self):
        self.assertRegex(self.install(code=3, GLIBC="2.35"), "(?s)too old.*Containerfile.*micromamba")
        self.mock("uname", "echo Darwin")
        self.mock("micromamba", MICROMAMBA)
        self.assertIn("playground", self.install(code=3))
        self.assertEqual(self.calls("apt-get", "sudo", "micromamba"), [])

    def test_other_systems_are_told_their_command(self):
        (self.home / "bin/apt-get").unlink()
        for manager in ("dnf", "pacman", "zypper"):
            self.mock(manager, "")
            self.assertRegex(self.install("--tests", code=3), f"sudo {manager} .* cmake .* re2.* doctest")
            self.assertEqual(self.calls(manager, "sudo"), [])
            (self.home / "bin" / manager).unlink()

    def environments(self, installer="micromamba"):
        return [call.split("/kubeloop/")[1].split()[0] for call in self.calls(f"{installer} create")]

    def test_each_conda_installer_provides_everything_once(self):
        for installer in ("conda", "mamba", "micromamba"):
            self.mock(installer, MICROMAMBA)
            for _ in range(2):
                self.install("--tests", GLIBC="2.35", XDG_CACHE_HOME=self.home / installer)
            self.assertCountEqual(self.environments(installer), ["toolchain", "test-programs", "kubectl-v1.36", "etcd", "helm"])
        self.assertEqual(self.calls("apt-get", "sudo"), [])

    def test_a_user_whom_sudo_rejects_gets_the_toolchain_and_is_not_asked_again(self):
        self.mock("sudo", "exit 1")
        self.mock("micromamba", MICROMAMBA)
        self.install("--packaging", code=3)
        self.assertEqual(self.environments(), [])
        self.install()
        asked = self.calls("sudo")
        self.install()
        self.assertEqual((self.environments(), self.calls("sudo")), (["toolchain", "kubectl-v1.36"], asked))
        self.assertIn("Delete it first", self.install("--packaging", code=3))

    def test_a_toolchain_that_was_left_incomplete_is_installed_again(self):
        self.mock("micromamba", MICROMAMBA + "; echo disk full; exit 1")
        self.assertIn("disk full", self.install(code=1, GLIBC="2.35"))
        self.mock("micromamba", MICROMAMBA)
        self.install(GLIBC="2.35")
        self.assertEqual(self.environments(), ["toolchain", "toolchain", "kubectl-v1.36"])

    def test_a_toolchain_of_an_earlier_release_gets_only_the_new_library(self):
        self.mock("micromamba", MICROMAMBA)
        self.install(GLIBC="2.35", XDG_CACHE_HOME=self.home)
        packages = self.home / "kubeloop/toolchain/kubeloop-packages"
        packages.write_text(packages.read_text().replace(" yaml ", " yaml-cpp "))
        for _ in range(2):
            self.install(GLIBC="2.35", XDG_CACHE_HOME=self.home)
        self.assertEqual([call.split()[-2:] for call in self.calls("micromamba install")], [["--freeze-installed", "yaml"]])
        self.assertEqual(self.environments().count("toolchain"), 1)

    def test_a_system_that_has_everything_installs_nothing(self):
        (self.home / "bin/apt-get").unlink()
        for name in ("micromamba", "cmake", "kubectl", "etcd", "helm", "git", "curl", "openssl", "pgrep", "jq",
                     "python3", "node"):
            self.mock(name, "echo v1.35.0" if name == "kubectl" else "echo 26.0")
        self.assertEqual(self.install("--tests"), "")
        self.assertEqual(self.calls("micromamba", "sudo"), [])

    def test_the_probe_accepts_this_system_but_not_without_a_library(self):
        for hidden, code in [("OFF", 0), ("ON", 1)]:
            run = subprocess.run(["cmake", "-G", "Ninja", "-S", suite.ROOT / "tools/installing/probe", "-B", self.home,
                                  f"-DCMAKE_DISABLE_FIND_PACKAGE_ZLIB={hidden}"], capture_output=True, text=True)
            self.assertEqual(run.returncode, code, run.stderr)

    def test_the_nightly_run_gets_the_newest_headers_or_says_that_it_has_none(self):
        self.assertIn("no Boost, OpenSSL and fmt", self.install("--nightly"))
        self.mock("micromamba", MICROMAMBA)
        self.install("--nightly")
        self.assertRegex("\n".join(self.calls("micromamba create")), "newest-headers .* openssl=4")

    def test_a_downloaded_kubectl_runs_only_if_it_has_the_published_checksum(self):
        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=self.home)
        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), handler))
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        self.addCleanup(server.shutdown)
        ubuntu = {"MIRROR": "", "KUBELOOP_KUBERNETES_MIRROR": f"http://127.0.0.1:{server.server_port}"}
        (self.home / "bin/curl").symlink_to(shutil.which("curl"))
        release = self.home / "release/v1.36.3/bin/linux/arm64"
        release.mkdir(parents=True)
        program = f'#!/bin/sh\necho kubectl >>"{self.home}/calls"\necho v1.36.3\n'.encode()
        (release / "kubectl").write_bytes(program)
        self.assertRegex(self.install(**ubuntu), "(?s)error: 404.*no kubectl")
        for checksum in ("", "*", "0" * 64):
            (release / "kubectl.sha256").write_text(checksum)
            self.assertIn("does not have its published checksum", self.install(**ubuntu))
        self.assertEqual((self.cached(), self.calls("kubectl")), ({}, []))
        (release / "kubectl.sha256").write_text(hashlib.sha256(program).hexdigest())
        self.install(**ubuntu)
        self.assertEqual(self.cached(), {"kubectl": "v1.36.3"})
        self.mock("go", "echo go1.27.0")
        self.assertIn("no kubectl v1.35 in", self.install("--ci", **ubuntu))
        shutil.copytree(self.home / "release/v1.36.3", self.home / "release/v1.35.0")
        self.install("--ci", **ubuntu)
        self.assertEqual(set(self.cached()), {"etcd", "kubectl", "kubectl.1.35"})

    def test_help_and_wrong_options_install_nothing(self):
        self.assertIn("usage:", self.install("--help"))
        self.assertIn("usage:", self.install("--tests", "--ci", code=2))
        self.assertEqual(self.calls(""), [])


if __name__ == "__main__":
    suite.main()
