// Tests the interpreters of languages. python_test.cpp has the simulated Python.
#include <doctest/doctest.h>

#include "tests/kubelet-sim/pod_bench.hpp"

namespace kubeloop::kubelet_sim {

TEST_CASE("programs that only print, sleep and exit are run") {
  const auto script_output = [](const std::string& image, const std::string& script, const std::string& shell = "sh") {
    return PodBench(pod_with_script(script, image, shell)).run_for(1min).log();
  };
  CHECK(script_output("perl", "perl -Mbignum=bpi -wle 'print bpi(12)'") == "3.14159265359\n");
  CHECK(script_output("node", "node -e 'console.log(\"a; b\"); process.exit(3)'; echo $?") == "a; b\n3\n");
  CHECK(script_output("python", "import time\nwhile True:\n  print('hi', flush=True)\n  time.sleep(40)", "python") ==
        "hi\nhi\n");
  CHECK(script_output("node", "node -e 'console.log(1 + 2)'").contains("not simulated"));
}

TEST_CASE("npm needs a project only for some commands") {
  const auto fate_with = [](const std::string& script) {
    const auto pod = pod_of("{image: 'node:22', command: [sh, -c, '" + script + "']}", "restartPolicy: Never");
    return PodBench(pod).run_for(1min).fate();
  };
  CHECK(fate_with("npm install left-pad").starts_with("exit 0"));
  CHECK(fate_with("npm start").starts_with("exit 254"));
}

TEST_CASE("Python's web server listens where --bind says") {
  PodBench bench(pod_of("{image: python, command: [python, -m, http.server, --bind, 127.0.0.1, '81']}, "
                        "{image: curlimages/curl, command: [sleep, '99']}"));
  const std::string ask = "for h in localhost $(hostname -i); do curl -so /dev/null -w '%{http_code} ' $h:81; done";
  CHECK(bench.run_for(20s).exec(ask) == "200 000 ");
}

}  // namespace kubeloop::kubelet_sim
