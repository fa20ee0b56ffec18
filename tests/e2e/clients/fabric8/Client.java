// Uses a running cluster (KUBECONFIG) through the fabric8 client for Java: objects, a watch over a WebSocket, logs, exec
// and port-forward. Run with assertions (java -ea).
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Objects;

public class Client {
  static final String NAMESPACE = "fabric8";
  static final String POD = """
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: main, image: "nginx:1.27", readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}}]
      """;

  static void checkLogs(PodResource pod) throws Exception {
    String last = pod.usingTimestamps().tailingLines(1).getLog();
    assert last.matches("\\d{4}-\\d\\d-\\d\\dT.*\n") : last;
    try (var watch = pod.watchLog()) {
      String first = new BufferedReader(new InputStreamReader(watch.getOutput(), UTF_8)).readLine();
      assert pod.getLog().startsWith(first + "\n") : first;
    }
  }

  static void checkExec(PodResource pod) throws Exception {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var script = "read line; echo got $line; echo err >&2; exit 3";
    try (var watch = pod.redirectingInput().writingOutput(out).writingError(err).exec("sh", "-c", script)) {
      watch.getInput().write("hi\n".getBytes(UTF_8));
      watch.getInput().flush();
      int code = watch.exitCode().get(30, SECONDS);
      assert code == 3 : code;
    }
    assert out.toString(UTF_8).equals("got hi\n") : out;
    assert err.toString(UTF_8).equals("err\n") : err;
  }

  static void checkPortForward(PodResource pod) throws Exception {
    var loopback = InetAddress.getLoopbackAddress();
    try (var forward = pod.portForward(80, loopback, 0); var socket = new Socket(loopback, forward.getLocalPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(UTF_8));
      String page = new String(socket.getInputStream().readAllBytes(), UTF_8);
      assert page.startsWith("HTTP/1.1 200") && page.contains("Welcome to nginx") : page;
    }
  }

  public static void main(String[] arguments) throws Exception {
    try (KubernetesClient client = new KubernetesClientBuilder().build()) {
      client.resource(new NamespaceBuilder().withNewMetadata().withName(NAMESPACE).endMetadata().build()).create();
      client.serviceAccounts().inNamespace(NAMESPACE).withName("default")
          .waitUntilCondition(Objects::nonNull, 30, SECONDS);
      Pod wanted = client.getKubernetesSerialization().unmarshal(POD, Pod.class);
      client.pods().inNamespace(NAMESPACE).resource(wanted).forceConflicts().serverSideApply();
      PodResource pod = client.pods().inNamespace(NAMESPACE).withName("web");
      pod.waitUntilReady(30, SECONDS);
      checkLogs(pod);
      checkExec(pod);
      checkPortForward(pod);
      client.namespaces().withName(NAMESPACE).delete();
    }
  }
}
