// The terminal of a node: line editing, Tab, aliases, the pager, and the way to the user's editor.
#include "libs/os/shell/history_expansion.hpp"
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

TEST_CASE("a line at a node's prompt can be edited and recalled") {
  NodeShell node;
  node.open_terminal();
  CHECK(node.type("echo one\r") == "echo one\none\nroot@node-1:~# ");
  CHECK(node.type("cho bd\x1b[Dc\x01"
                  "e\x05"
                  "e\r") == Contains("\nbcde\n"));
  CHECK(node.type("nonsense\x15"
                  "echo a wrong\x17"
                  "ä\x7f"
                  "b\r") == Contains("\na b\n"));
  CHECK(node.type("\x1b[A\x1b[A\x1b[A\x1b[B\r") == Contains("\nbcde\n"));
  CHECK(node.type("\x12one\r") == Contains("\none\n"));
  CHECK(node.type("history 2\r") == Contains("    5  echo one\n    6  history 2\n"));
  CHECK(node.type("alias ls='ls -d' e=echo\rls /tmp; e 'e' | cat\r") == Contains("\n/tmp\ne\n"));
  CHECK(node.type("cat > /tmp/pasted\rfirst\rsecond\r\x04wc -l /tmp/pasted\r") == Contains("\n2 /tmp/pasted\n"));
  CHECK(node.type("half a line") == "half a line");
  CHECK(node.type("\x03") == "^C\nroot@node-1:~# ");
  CHECK(node.type("ssh node-2\rsleep 999\r") == "ssh node-2\nroot@node-2:~# sleep 999\n");
  CHECK(node.type("\x03") == "^C\nroot@node-2:~# ");
  CHECK(node.type("exit\r") == Contains("Connection to node-2 closed.\nroot@node-1:~# "));
  node.type("\x04");
  CHECK(node.session->final_status().has_value());
}

TEST_CASE("Tab completes programs, paths, verbs, kinds and names") {
  NodeShell node;
  node.give_kubeconfig();
  node.run("touch '/tmp/a b.txt'");
  node.open_terminal();
  const auto completed = [&](const std::string& keys) {
    node.type("\x15");
    return node.type(keys);
  };
  CHECK(completed("sudo systemc\trest\tkub\t") == "sudo systemctl restart kubelet ");
  CHECK(completed("cat /etc/kub\tman\t") == "cat /etc/kubernetes/manifests/");
  CHECK(completed("x --file=/tmp/a\\ \t") == "x --file=/tmp/a\\ b.txt ");
  CHECK(completed("k desc\tnod\t n\t") == "k describe nodes node-");  // nodes.metrics.k8s.io fits too
  CHECK(node.type("\t") == "\nnode-1  node-2\nroot@node-1:~# k describe nodes node-");
  CHECK(completed("k drain --ignore-d\t-n kube-sy\t") == "k drain --ignore-daemonsets -n kube-system ");
  node.run("k create deploy storefront --image nginx; mkdir /tmp/m; touch /tmp/m/pod.txt /tmp/m/pod.yaml /root/zebra");
  CHECK(completed("k scale deploy/sto\t--r\t") == "k scale deploy/storefront --replicas ");
  CHECK(completed("k logs dep\t\t") == "k logs deployments/storefront ");
  CHECK(completed("k get cm --namespace=kube-sy\t") == "k get cm --namespace=kube-system ");
  CHECK(completed("k apply -f /tmp/m/p\t") == "k apply -f /tmp/m/pod.yaml ");
  CHECK(completed("k create cm x --from-file=ze\t") == "k create cm x --from-file=zebra ");
  CHECK(completed("k get deploy ze\t") == "k get deploy ze\a");
  CHECK(completed("k config use-context \t") == "k config use-context own ");
  completed("alias kg='kubectl get'; ns=default\r");
  CHECK(completed("kg -n $ns deploy s\t") == "kg -n $ns deploy storefront ");
  CHECK(completed("nothing-like-it\t") == "nothing-like-it\a");
}

TEST_CASE("references to the history are replaced as bash 5.2 does it") {
  const std::deque<std::string> history{"kubectl get pods", R"(cat -n /x/y.tar.gz "b c" $(echo f g) 2>&1|wc)"};
  const std::pair<std::string, std::string> cases[] = {{"sudo !-2", "sudo kubectl get pods"},
                                                       {"!k -A", "kubectl get pods -A"},
                                                       {"!?get?:$ !1:0", "pods kubectl"},
                                                       {"!$ !^", "wc -n"},
                                                       {"!!:3-5", R"("b c" $(echo f g) 2>&1)"},
                                                       {"!k:* !k:1-", "get pods get"},
                                                       {"!:2:h !:2:t:r !:2:e", "/x y.tar .gz"},
                                                       {"!k:gs/t/<&>/", "kubec<t>l ge<t> pods"},
                                                       {"^-n /x^.", R"(cat ./y.tar.gz "b c" $(echo f g) 2>&1|wc)"},
                                                       {R"("it's !$")", R"("it's wc")"},
                                                       {"echo \"hi!you\"", "!you: event not found"},
                                                       {"!!:9", ":9: bad word specifier"},
                                                       {"^zz^y", ":s^zz^y: substitution failed"}};
  for (const auto& [typed, wanted] : cases) {
    const auto line = expand_history(typed, history);
    CHECK((line ? line->text : line.error()) == wanted);
  }
  const std::string untouched = R"(! a != '!!' \!! "x!" $! ${!a} [!a] # !!)";
  CHECK(expand_history(untouched, history)->text == untouched);
  CHECK(expand_history("!!", {}).error() == "!!: event not found");
  CHECK(expand_history(std::string(4000, '!'), history).error() == "!: the line is too long");
}

TEST_CASE("the prompt shows what it has replaced, and runs nothing after an error") {
  NodeShell node;
  node.open_terminal();
  CHECK(node.type("echo a b\recho !$ c\r") == Contains("\necho b c\nb c\n"));
  CHECK(node.type("!!:s/b c/b d/:p\r!!\r") == Contains("\necho b d\nroot@node-1:~# !!\necho b d\nb d\n"));
  CHECK(node.type("echo x !nope\r") == "echo x !nope\nbash: !nope: event not found\nroot@node-1:~# ");
  CHECK(node.type("cat <<E\r!!\rE\r") == Contains("> E\n!!\n"));
  CHECK(node.type("set +H\recho !!\r") == Contains("\n!!\n"));
}

TEST_CASE("less pages only at a terminal") {
  NodeShell node;
  CHECK(node.run("seq 100 | less | wc -l") == "100\n");
  node.open_terminal();
  node.session->receive_about_terminal(Channel::kSize, R"({"Width":80,"Height":4})");
  CHECK(node.type("seq 2 | less\r") == Contains("\n1\n2\nroot@"));
  CHECK(node.type("seq 100 | less\r") == Contains("\x1b[J1\n2\n3\n:"));
  CHECK(node.type(" ") == "\x1b[H\x1b[J4\n5\n6\n:");
  CHECK(node.type("/^5.\r") == Contains("\x1b[J50\n51\n52\n:"));
  CHECK(node.type("G") == Contains("100\n(END)"));
  CHECK(node.type("q") == "\x1b[?1049lroot@node-1:~# ");
}

TEST_CASE("vi at a terminal asks for the user's editor, and nothing else does") {
  NodeShell node;
  node.open_terminal();
  const auto answer = [&](const EditMessage& message) {
    node.session->receive_about_terminal(Channel::kEdit, encode_edit_message(message));
    return node.type("");
  };
  node.type("echo old > /tmp/f.yaml; sudo vim /tmp/f.yaml; cat /tmp/f.yaml\r");
  const auto request = take_edit_message(node.edit_requests);
  REQUIRE(request);
  CHECK(request->editor + " " + request->name + " " + request->text == "vim /tmp/f.yaml old\n");
  CHECK(answer({"", "", "new\n"}) == "new\nroot@node-1:~# ");
  CHECK(answer({"", "", "unasked\n"}) == "");
  node.type("nano /tmp/f.yaml; cat /tmp/f.yaml\r");
  CHECK(answer({"no editor", "", ""}) == "kubeloop: no editor\nnew\nroot@node-1:~# ");
  node.edit_requests.clear();
  CHECK(node.type("vi /nowhere/f\r") == Contains("vi: /nowhere/f: No such file or directory"));
  node.type("printf '\\005%s\\n' 'dmlt Zg== Zg=='; vi /tmp/f.yaml </dev/null\r");
  node.open_terminal(false);
  CHECK(node.type("vi /tmp/f.yaml\r") == Contains("needs the terminal of `kubeloop ssh NODE`"));
  CHECK(node.edit_requests.empty());
}

TEST_CASE("vi runs the commands of the playground's editor in its own directory") {
  NodeShell node;
  node.open_terminal();
  const auto answer = [&](const std::string& text) {
    node.edit_requests.clear();
    node.session->receive_about_terminal(Channel::kEdit, encode_edit_message({"", "", text}));
    return node.type("");
  };
  // Returns `editor` and `text` of the next request.
  const auto run = [&](const std::string& command) {
    CHECK(answer(std::string(kEditCommandMark) + command) == "");
    for (int second = 0; second < 31 && node.edit_requests.empty(); ++second) node.type("");
    const auto request = take_edit_message(node.edit_requests);
    REQUIRE(request);
    return doctest::String((request->editor + "|" + request->text).c_str());
  };
  node.type("cd /tmp; echo old > f; vi f; cat f copy\r");
  CHECK(run("cat ~/.vimrc 2> /dev/null") == "vi\n1\n|old\n");
  CHECK(run("realpath -m -- './f'; [ -e './f' ]") == "vi\n0\n/tmp/f\n|old\n");
  CHECK(run("printf %s 'it'\\''s\n' > 'copy'") == "vi\n0\n|old\n");
  CHECK(run("printf %s '" + std::string(262'000, 'x') + "' | {\nwc -c\n}") == "vi\n0\n262000\n|old\n");
  CHECK(run("printf %s 'new\n' > '/tmp/f'") == "vi\n0\n|new\n");
  CHECK(run("cat; cat -- 'none'") == "vi\n1\ncat: none: No such file or directory\n|new\n");
  CHECK(run("yes") == Contains("1\nkubeloop: the editor reads at most 256 KiB"));
  CHECK(run("sleep 999") == Contains("1\nkubeloop: the editor waits at most 30 seconds"));
  CHECK(run("sleep 999 &") == Contains("1\nkubeloop: the editor waits at most 30 seconds"));
  CHECK(answer("old\n") == "old\nit's\nroot@node-1:/tmp# ");
  node.type("printf '\\0!echo ran > copy' > f; vi f; cat copy\r");
  CHECK(answer(std::string(kEditCommandMark) + "echo ran > copy") == "it's\nroot@node-1:/tmp# ");
}

TEST_CASE("vi without a terminal runs ex commands") {
  NodeShell node;
  const auto edited = [&](const std::string& commands) {
    return node.run("printf 'a1\\nb2\\na3\\n' > /tmp/f; vi /tmp/f <<'END'\n" + commands + "\nEND\ncat /tmp/f");
  };
  CHECK(edited(":s/a/x/\n:wq") == "x1\nb2\na3\n");
  CHECK(edited(":%s#\\(.\\)\\(.\\)#\\2&#g | x") == "1a1\n2b2\n3a3\n");
  CHECK(edited(":%s/[0-9]/\\r&/\n:x") == "a\n1\nb\n2\na\n3\n");
  CHECK(edited(":g/a/d\n:wq") == "b2\n");
  CHECK(edited(":v/a/s/$/!/\n:wq") == "a1\nb2!\na3\n");
  CHECK(edited(":/b/a\n  new\n.\n:0i\ntop\n.\n:wq") == "top\na1\nb2\n  new\na3\n");
  CHECK(edited(":1m$\n:$-1,$t0\n:wq") == "a3\na1\nb2\na3\na1\n");
  CHECK(edited(":2,$d\n:q\n:q!") == "E37: No write since last change (add ! to override)\na1\nb2\na3\n");
  CHECK(edited(":9d\n:s/z/y/\n:1d") ==
        "E16: Invalid range\nE486: Pattern not found: z\nVim: Error reading input, exiting...\na1\nb2\na3\n");
  CHECK(edited(":!ls\n:q") == Contains("E488"));
  CHECK(node.run("vim -c '$a' -c wq /tmp/new <<< hello; ex -s +%d +x /tmp/f; cat /tmp/new /tmp/f") == "hello\n");
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
