// docker and podman on a node: builds, archives, the registry, containers, and built images in pods.

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "tests/support/command.hpp"
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

struct BuildNode : NodeShell {
  BuildNode() { run("mkdir -p app/sub; cd app; echo one > a.txt; echo two > sub/b.txt; echo secret > sub/c.key"); }

  // Returns the errors and the exit code.
  doctest::String build(const std::string& dockerfile, const std::string& options = "") {
    return run("cat > app/Dockerfile <<'FILE'\n" + dockerfile + "\nFILE\ndocker build -t r.example/app:1 " + options +
               " app 2>&1 >/dev/null | grep -v ^Trying; echo ${PIPESTATUS[0]}");
  }
  doctest::String inside(const std::string& script) {
    return run("docker run --rm --entrypoint sh r.example/app:1 -c '" + script + "'");
  }
  doctest::String setting(const std::string& name) {
    return run("docker inspect r.example/app:1 | jq -c .[0].Config." + name);
  }
  // Starts a pod of that image, and returns the status of its container.
  Json start_pod(const std::string& name, const std::string& node, const Json& more = Json::object()) {
    Json body = pod_body(name, "r.example/app:1", node);
    body["spec"]["containers"][0].update(more);
    create_pod(body);
    run_for(8s);
    return pod(name)["status"]["containerStatuses"][0];
  }
  std::string log_of(const std::string& name) {
    return hub.get("/api/v1/namespaces/default/pods/" + name + "/log").body;
  }
};

TEST_CASE("a build replaces variables and records settings as Docker does") {
  BuildNode node;
  REQUIRE(node.build(R"(ARG BASE=alpine
ARG OUTER=o
FROM $BASE:3.21
ARG GIVEN=default
ENV A=1 B="x $A y" C=${OUTER:-none} D='$GIVEN' E=\$F
ENV OLD two  words ${GIVEN:+is} $GIVEN
EXPOSE 80 53/UDP
WORKDIR /srv
WORKDIR $A
ENTRYPOINT echo "$A")",
                     "--build-arg GIVEN=given") == "0\n");
  CHECK(node.setting("Env[1:]") == R"(["A=1","B=x  y","C=none","D=$GIVEN","E=$F","OLD=two  words is given"])"
                                   "\n");
  CHECK(node.setting("ExposedPorts") == "{\"53/udp\":{},\"80/tcp\":{}}\n");
  CHECK(node.setting("Cmd") == "null\n");
  CHECK(node.run("docker run --rm -e A=2 r.example/app:1") == "2\n");
  CHECK(node.inside("pwd; echo \"[$GIVEN]\"") == "/srv/1\n[]\n");
}

TEST_CASE("COPY follows patterns, owners, stages and .dockerignore, and stays in the build context") {
  BuildNode node;
  node.run("echo '**/*.key' > app/.dockerignore; ln -s /etc/passwd app/link");
  REQUIRE(node.build(R"(FROM busybox AS first
COPY . /all
RUN <<END
rm /all/link
echo made > /made
END
FROM alpine
RUN addgroup -S -g 70 ops && adduser -S -u 71 -G ops kim
COPY --chown=kim:ops --chmod=600 *.txt sub /own/
COPY --from=first /made /all/sub /bin/busybox /from/
USER kim)") == "0\n");
  CHECK(node.inside("id -u; id -g; stat -c \"%n %a %U\" /own/*") == "71\n70\n/own/a.txt 600 kim\n/own/b.txt 600 kim\n");
  CHECK(node.inside("ls /from /all") == Contains("b.txt\nbusybox\nmade\n"));
  CHECK(node.inside("touch /x") == Contains("Permission denied"));
  for (const std::string source : {"link", "../.bashrc", "/etc/passwd", "sub/c.key"})
    CHECK(node.build("FROM alpine\nCOPY " + source + " /") == Contains("not found in the build context"));
}

TEST_CASE("a removed program is gone from containers, and a removed file stays in the layers") {
  BuildNode node;
  REQUIRE(node.build("FROM ubuntu\nCOPY sub/c.key /\nRUN rm /c.key /usr/bin/bash") == "0\n");
  CHECK(node.inside("cat /c.key") == Contains("No such file"));
  CHECK(node.run("docker run r.example/app:1 bash; echo $?") == Contains("not found in $PATH\n127\n"));
  CHECK(node.run("docker save r.example/app:1 | grep -q secret; echo $?") == "0\n");
}

TEST_CASE("a build says what it cannot do, and ends within its limits") {
  const std::pair<std::string, const char*> cases[] = {
      {"RUN exit 3", "line 2 of the Dockerfile: the command '/bin/sh -c exit 3' returned a non-zero code: 3"},
      {"USER kim\nRUN true", "unable to find user kim"},
      {"ONBUILD RUN true", "ONBUILD is not simulated"},
      {"RUN --mount=type=cache,target=/c true", "the flag --mount is unknown or not simulated"},
      {"ADD https://example.com/a /", "ADD from the network is not simulated"},
      {"ENV A=${B#c}", "invalid or not simulated"},
      {"FROM alpine:nope", "is assumed not to exist"},
      {"FROM scratch\nRUN true", "/bin/sh: no such file"},
      {"RUN yes", "has printed more than 1 MiB"},
      {"RUN head -c 17000000 /dev/zero > /large", "at most 16 MiB"},
      {"ARG A=" + std::string(40'000, 'a') + "\nENV B=$A$A", "a word is longer than 64 KiB"}};
  BuildNode node;
  for (const auto& [steps, error] : cases) {
    const auto printed = node.build("FROM alpine\n" + steps);
    CHECK(printed == Contains(error));
    CHECK(printed == Contains("\n1\n"));
  }
  node.run("printf 'FROM alpine\\nRUN sleep infinity' > app/Dockerfile; docker build app > log 2>&1 & sleep 200");
  CHECK(node.run("sleep 110; cat log") == Contains("has not ended within 5 minutes"));
  CHECK(node.run("docker images -q r.example/app") == "");
}

TEST_CASE("an archive of each format loads on another node, and a bad one is rejected") {
  BuildNode node;
  REQUIRE(node.build("FROM alpine\nCOPY --chown=1000660000 a.txt /\nCMD stat -c %u /a.txt") == "0\n");
  for (const std::string save : {"docker save", "podman save", "podman save --format oci-archive"}) {
    CHECK(node.run(save + " r.example/app:1 | gzip | ssh node-2 docker load") == "Loaded image: r.example/app:1\n");
    CHECK(node.run("ssh node-2 docker run --rm r.example/app:1") == "1000660000\n");
    CHECK(node.run("ssh node-2 docker rmi $(docker images -q r.example/app)") == Contains("Deleted"));
  }
  CHECK(node.run("ssh node-2 ls /var/lib/containers/storage/blobs") == "");
  CHECK(node.run("docker save r.example/app:1 | head -c 3000 | docker load") == Contains("EOF"));
  CHECK(node.run("tar -c app | docker load") == Contains("no archive of images"));
  CHECK(node.run("head -c 34000000 /dev/zero | gzip | docker load") == Contains("at most 32 MiB"));
}

TEST_CASE("a container publishes its port, and can be entered, stopped, started and removed") {
  BuildNode node;
  REQUIRE(node.build("FROM httpd:2.4\nCOPY a.txt /usr/local/apache2/htdocs/index.html") == "0\n");
  node.run("podman run -d --name web -p 8080:80 r.example/app:1");
  CHECK(node.run("curl -s localhost:8080") == "one\n");
  CHECK(node.run("podman logs web") == Contains("GET / HTTP/1.1"));
  CHECK(node.run("podman ps --format '{{.Names}} {{.Ports}}'") == "web 0.0.0.0:8080->80/tcp\n");
  CHECK(node.run("podman run -d -p 8080:80 r.example/app:1") == Contains("port is already allocated"));
  CHECK(node.run("podman exec web sh -c 'echo kept > /note; exit 4'; echo $?") == "4\n");
  CHECK(node.run("podman rm web") == Contains("is running"));
  CHECK(node.run("podman stop web; curl -s localhost:8080; echo $?") == "web\n7\n");
  CHECK(node.run("podman start web; podman exec web cat /note") == "web\nkept\n");
  CHECK(node.run("podman rmi r.example/app:1") == Contains("in use by a container"));
  CHECK(node.run("podman rm -af >/dev/null; podman ps -aq") == "");
}

TEST_CASE("a container's shell can be used at a terminal") {
  BuildNode node;
  node.run("docker pull alpine");
  node.open_terminal();
  node.type("docker run -it --rm alpine\r");
  CHECK(node.type("cat /etc/os-release\r") == Contains("ID=alpine"));
  node.type("exit 3\r");
  CHECK(node.type("echo code $?\r") == Contains("code 3"));
  CHECK(node.run("docker ps -aq") == "");
}

TEST_CASE("what a compiler would have built is assumed, with a note") {
  BuildNode node;
  CHECK(
      node.build(
          "FROM golang\nRUN touch go.mod && go build -o /app .\nFROM scratch\nCOPY --from=0 /app /\nCMD [\"/app\"]") ==
      "kubeloop: go is not simulated; it is assumed to succeed\n"
      "kubeloop: /app is assumed to be a program that the other stage has made\n0\n");
  node.run("docker run -d -p 81:80 r.example/app:1");
  CHECK(node.run("curl -s -o /dev/null -w '%{http_code}' localhost:81") == "200");
}

TEST_CASE("a pod gets the files, user, variables and command of an image, on other nodes after a push") {
  BuildNode node;
  const std::string dockerfile = R"(FROM alpine
RUN adduser -D -u 1500 kim
WORKDIR /app
COPY a.txt .
ENV A=image B=image
USER kim
CMD echo $(id -u):$(id -g) $HOME $A $B $(cat a.txt); sleep 9999)";
  REQUIRE(node.build(dockerfile) == "0\n");
  const Json variable = Json::parse(R"({"env": [{"name": "B", "value": "pod"}]})");
  CHECK(node.start_pod("here", "node-1", variable)["user"]["linux"]["uid"] == 1500);
  CHECK(node.log_of("here") == "1500:1500 /home/kim image pod one\n");
  const Json strict = Json::parse(R"({"securityContext": {"runAsNonRoot": true}})");
  CHECK(node.start_pod("strict", "node-1", strict).dump().contains("non-numeric user (kim)"));
  CHECK(node.start_pod("early", "node-2").dump().contains("not found"));
  CHECK(node.start_pod("typo", "node-2", {{"image", "r.example/app:2"}}).dump().contains("not found"));

  node.run("docker push r.example/app:1");
  node.start_pod("pushed", "node-2");
  CHECK(node.log_of("pushed") == "1500:1500 /home/kim image image one\n");
  REQUIRE(node.build("FROM alpine\nCMD echo second; sleep 9999") == "0\n");
  node.run("docker push r.example/app:1; docker run -d -p 5000:5000 registry:2");
  node.start_pod("cached", "node-2");
  CHECK(node.log_of("cached") == node.log_of("pushed"));
  node.start_pod("always", "node-2", {{"imagePullPolicy", "Always"}});
  CHECK(node.log_of("always") == "second\n");
  CHECK(node.run("curl -s localhost:5000/v2/app/tags/list") == "{\"name\":\"app\",\"tags\":[\"1\"]}\n");
}

TEST_CASE("a released image store is read, and a newer one is rejected") {
  const std::string sample = read_text_file(source_folder() + "/tests/released/image-store-1.tar.gz").value();
  BuildNode node;
  REQUIRE(node.run("echo " + crypto::base64_encode(sample) + " | base64 -d | tar -xz -C /") == "");
  CHECK(node.run("docker run --rm r.example/released:1") == "1500 kept\nno wget\n");
  node.run("sed -i 's/\"format\": 1/\"format\": 2/' /var/lib/containers/storage/index.json");
  CHECK(node.run("docker images") == Contains("was written by a newer kubeloop"));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
