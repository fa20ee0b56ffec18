#!/usr/bin/env python3
"""Tests tools/tidy: it must report each violation with its rule and line, and nothing in files without violations."""
import contextlib
import io
import pathlib
import runpy
import sys
import tempfile
import unittest.mock

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
sys.path.insert(0, str(ROOT / "tools"))
TIDY = runpy.run_path(str(ROOT / "tools/tidy"))  # in this process, because a start costs more than a case
HEAD = "// What it is.\n// What it guarantees.\n#pragma once\n"


def tidy(files, *options):
    """Runs tools/tidy on a folder with these files (path -> text). Returns the lines of its output."""
    with tempfile.TemporaryDirectory() as folder:
        for path, text in files.items():
            file = pathlib.Path(folder) / path
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        with (unittest.mock.patch("sys.argv", ["tidy", "--root", folder, *options]),
              contextlib.redirect_stdout(io.StringIO()) as output, contextlib.redirect_stderr(io.StringIO())):
            code = TIDY["main"]()
        lines = output.getvalue().splitlines()
        assert (code == 1) == bool(lines), (code, lines)
        return lines


class TidyTest(unittest.TestCase):
    def expect(self, path, text, start, *options):
        lines = tidy({path: text}, *options)
        self.assertTrue(any(line.startswith(start) for line in lines), f"{start!r} not in {lines}")

    def clean(self, path, text, *options):
        self.assertEqual(tidy({path: text}, *options), [])

    def test_clean_file(self):
        self.clean("scheduler/queue.hpp", HEAD + '#include "libs/api/time.hpp"\nint depth();\n')

    def test_forbidden_includes(self):
        for path, include in [("scheduler/a.cpp", '"apiserver/hub/hub.hpp"'), ("scheduler/a.cpp", '"kubelet-sim/node.hpp"'),
                              ("apiserver/a.cpp", '"libs/client/api_client.hpp"'), ("libs/base/a.cpp", '"libs/api/time.hpp"'),
                              ("libs/http/a.cpp", '"libs/api/time.hpp"'), ("libs/api/a.cpp", '"clusters/sim_loop.hpp"'),
                              ("apiserver/a.cpp", '"tests/support/x.hpp"'), ("apiserver/a.cpp", '"hub.hpp"'),
                              ("apiserver/a.cpp", "<sqlite3.h>"), ("scheduler/a.cpp", "<boost/beast/http.hpp>"),
                              ("scheduler/a.cpp", "<boost/asio/ip/tcp.hpp>"), ("libs/api/a.cpp", "<yaml.h>"),
                              ("apiserver/a.cpp", "<openssl/evp.h>"), ("apiserver/a.cpp", "<CLI/CLI.hpp>"),
                              ("apiserver/a.cpp", "<zip.h>"), ("apiserver/a.cpp", "<cmark-gfm.h>"),
                              ("apiserver/a.cpp", "<toml++/toml.h>"), ("apiserver/a.cpp", "<boost/locale/utf.hpp>"),
                              ("apiserver/a.cpp", "<boost/asio/steady_timer.hpp>")]:
            with self.subTest(path=path, include=include):
                self.expect(path, f"int a;\n#include {include}\n", f"{path}:2: include:")

    def test_includes_against_the_inner_order(self):
        for lower, upper in [("libs/os/kernel", "libs/os/shell"), ("apiserver/admission/webhooks", "apiserver/registry"),
                             ("apiserver/kinds/strategies/pods", "apiserver/kinds/custom"),
                             ("kubelet-sim/kubelet/node", "kubelet-sim/programs"), ("clusters/spec", "clusters/flow"),
                             ("scenario-runner/language", "scenario-runner/run")]:
            with self.subTest(lower=lower):
                self.expect(f"{lower}/a.cpp", f'#include "{upper}/b.hpp"\n', f"{lower}/a.cpp:1: order:")
                self.clean(f"{upper}/a.cpp", f'#include "{lower}/b.hpp"\n')

    def test_libraries_in_any_spelling(self):
        for include in ['"libs/api/views/pod.hpp"', "<kubelet-sim/a.hpp>", "<./kubelet-sim/a.hpp>", '"libs/os/../api/time.hpp"']:
            self.expect("libs/os/shell/a.cpp", f"#include {include}\n", "libs/os/shell/a.cpp:1: include:")
        self.expect("clusters/spec/a.cpp", '#include "scenario-runner/run/a.hpp"\n', "clusters/spec/a.cpp:1: include:")

    def test_a_loose_header_is_no_way_around_the_order(self):
        lines = tidy({"clusters/spec/a.cpp": '#include "clusters/loose.hpp"\n',
                      "clusters/loose.hpp": HEAD + '#include "clusters/flow/b.hpp"\n'})
        self.assertEqual([line.split(" order:")[0] for line in lines], ["clusters/spec/a.cpp:1:"])

    def test_a_new_directory_needs_a_place_in_the_order(self):
        self.expect("clusters/extra/a.cpp", "int a;\n", "clusters/extra/a.cpp:1: order:")
        self.expect("libs/extra/a.h", "int a;\n", "libs/extra/a.h:1: order:")

    def test_cycles_where_no_order_is_given(self):
        files = {f"scheduler/{a}/x.cpp": f'#include "scheduler/{b}/x.hpp"\n' for a, b in ["ab", "bc"]}
        self.assertEqual(tidy(files), [])
        files["scheduler/c/x.cpp"] = '#include "scheduler/loose.hpp"\n'
        lines = tidy({**files, "scheduler/loose.hpp": HEAD + '#include "scheduler/a/x.hpp"\n'})
        self.assertEqual(sorted(line.split(":1: order: a cycle")[0] for line in lines), sorted(files))

    def test_equal_name_later_in_a_declaration(self):
        lines = tidy({"scheduler/a.cpp": "namespace {\nconstexpr int kOne = 1, kTwo = 2;\n}\n",
                      "scheduler/b.cpp": "namespace {\nconstexpr int kTwo = 2;\n}\n"})
        self.assertEqual(["equal-name: `kTwo`" in line for line in lines], [True, True])

    def test_allowed_includes(self):
        self.clean("apiserver/storage/sqlite_store.cpp", "#include <sqlite3.h>\n")
        self.clean("libs/base/command_line.cpp", "#include <CLI/CLI.hpp>\n")

    def test_one_file_writes_results(self):
        for line in ("write_file(path, text);", "simulator::write_file(path, text);", "std::ofstream(path) << text;",
                     "fs::copy(a, b);", "open(path, O_CREAT);"):
            for path in ("kubeloop/run/a.cpp", "features/scheduling/commands/a.cpp", "features/manifests/check/a.cpp"):
                self.expect(path, f"void f() {{ {line} }}\n", f"{path}:1: result-file:")
        self.clean("features/toolbox/console/a.cpp", "void f() { shell.write_file(path, text); }\n")
        self.clean("kubeloop/results/result_file.cpp", "void f() { write_file(path, text); }\n")

    def test_long_file(self):
        self.expect("scheduler/queue.cpp", "int a;\n" * 501, "scheduler/queue.cpp:1: long-file:")
        self.clean("scheduler/queue.cpp", "int a;\n" * 500)
        self.expect("scheduler/plugins/fit.cpp", "int a;\n" * 201, "scheduler/plugins/fit.cpp:1: long-file:")
        self.expect("controller-manager/controllers/x/plan.cpp", "int a;\n" * 201,
                    "controller-manager/controllers/x/plan.cpp:1: long-file:")

    def test_long_line(self):
        self.expect("scheduler/queue.cpp", "// " + "x" * 118 + "\n", "scheduler/queue.cpp:1: long-line:")

    def test_long_function(self):
        body = "void f(int x) {\n" + "  g();\n" * 70 + "}\n"
        self.expect("scheduler/queue.cpp", body, "scheduler/queue.cpp:1: long-function:")
        self.clean("scheduler/queue.cpp", "void f(int x) {\n" + "  g();\n" * 68 + "}\n")
        self.expect("scheduler/queue.cpp", "namespace a {\nclass B {\n  int f() const {\n" + "    g();\n" * 70 + "  }\n};\n}\n",
                    "scheduler/queue.cpp:3: long-function:")

    def test_real_clock(self):
        for line in ["auto t = std::chrono::steady_clock::now();", "auto t = std::chrono::system_clock::now();",
                     "clock_gettime(CLOCK_REALTIME, &t);", "auto t = std::time(nullptr);"]:
            with self.subTest(line=line):
                self.expect("scheduler/queue.cpp", line + "\n", "scheduler/queue.cpp:1: real-clock:")
        self.clean("libs/base/real_clock.cpp", "auto t = std::chrono::steady_clock::now();\n")
        self.clean("scheduler/queue.cpp", "// steady_clock is not ours\nauto s = \"steady_clock\";\n")

    def test_randomness(self):
        self.expect("scheduler/queue.cpp", "std::random_device d;\n", "scheduler/queue.cpp:1: randomness:")
        self.expect("scheduler/queue.cpp", "std::uniform_int_distribution<int> d;\n", "scheduler/queue.cpp:1: randomness:")

    def test_detached(self):
        self.expect("scheduler/queue.cpp", "co_spawn(e, f(), asio::detached);\n", "scheduler/queue.cpp:1: detached:")

    def test_a_test_file_that_nothing_runs(self):
        runners = {"tests/CMakeLists.txt": "# tests/lost/named_test.py\nkubeloop_test(base x)\nkubeloop_long_test(api x)\n"
                                           "set(script_directories e2e\n  os)\nadd_test(node web/model_test.mjs)\n",
                   "tests/page/run": "python3 start_test.py\n"}
        run = ["base/a_test.cpp", "base/deep/b_test.cpp", "api/c_test.cpp", "os/d_test.py", "web/model_test.mjs",
               "page/start_test.py", "lost/support.py"]
        unrun = ["api/deep/e_test.cpp", "base/f_test.py", "lost/model_test.mjs", "lost/named_test.py", "os/deep/g_test.py",
                 "os/h_test.cpp", "page/restart_test.py"]
        lines = tidy(runners | {f"tests/{path}": "" for path in run + unrun})
        self.assertEqual([line.split(": ")[:2] for line in lines], [[f"tests/{path}:1", "unrun-test"] for path in unrun])

    def test_names(self):
        for name in ["utils", "string_helpers", "common", "misc", "old_queue", "queue_2", "Queue"]:
            with self.subTest(name=name):
                self.expect(f"scheduler/{name}.cpp", "int a;\n", f"scheduler/{name}.cpp:1: name:")

    def test_equal_names(self):
        text = "namespace a {{\nnamespace {{\n{}\n}}\n}}\n"
        for first, second, is_found in [("int depth() {\n}", "bool depth(int x) {\n}", True),
                                        ("constexpr int kMost = 1;", "constexpr std::array<int, 2> kMost{1, 2};", True),
                                        ("struct Queue {\n};", "class Queue {\n};", True),
                                        ("using Names = std::vector<int>;", "using Names = std::vector<int>;", False),
                                        ("using Names = std::vector<int>;", "using Names = std::vector<char>;", True),
                                        ("int depth();", "int height();", False)]:
            with self.subTest(first=first, second=second):
                lines = tidy({"scheduler/a.cpp": text.format(first), "scheduler/b.cpp": text.format(second)})
                self.assertEqual([line.split(" `")[0] for line in lines],
                                 ["scheduler/a.cpp:3: equal-name:", "scheduler/b.cpp:3: equal-name:"] if is_found else [])
                other = tidy({"scheduler/a.cpp": text.format(first), "kubelet-sim/b.cpp": text.format(second)})
                self.assertEqual(other, [])
        lines = tidy({"scheduler/a.hpp": HEAD + "int depth();\n", "scheduler/b.cpp": text.format("int depth(int x) {\n}")})
        self.assertTrue(lines[0].startswith("scheduler/b.cpp:3: equal-name:"), lines)

    def test_heavy_includes(self):
        heavy = ["boost/beast.hpp", "boost/asio.hpp", "boost/asio/ssl.hpp", "nlohmann/json.hpp", "boost/mp11.hpp", "regex",
                 "fmt/format.h", "fmt/chrono.h", "boost/describe.hpp", "boost/asio/experimental/awaitable_operators.hpp"]
        self.expect("libs/http/a.cpp", "".join(f"#include <{name}>\n" for name in heavy), "libs/http/a.cpp:1: heavy:",
                    "--included-lines")
        self.clean("libs/http/a.cpp", "#include <nlohmann/json.hpp>\n", "--included-lines")

    def test_missing_includes(self):
        use = 'auto a = fmt::format("{}", fmt::join(b, ""));\n'
        self.expect("scheduler/a.cpp", "#include <fmt/format.h>\n" + use,
                    "scheduler/a.cpp:2: missing-include: fmt::join needs <fmt/ranges.h>")
        self.clean("scheduler/a.cpp", "// " + use)
        self.assertEqual(tidy({"libs/base/b.hpp": HEAD + "#include <fmt/ranges.h>\n",
                               "scheduler/a.cpp": '#include "libs/base/b.hpp"\n' + use}, "scheduler"), [])

    def test_header_says_what_it_is(self):
        self.expect("scheduler/queue.hpp", "#pragma once\nint a;\n", "scheduler/queue.hpp:1: header:")


if __name__ == "__main__":
    sys.exit(unittest.main())
