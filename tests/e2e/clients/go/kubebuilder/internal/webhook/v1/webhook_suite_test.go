package v1

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	vaultv1 "kubeloop.test/clients/kubebuilder/api/v1"
	vaultv2 "kubeloop.test/clients/kubebuilder/api/v2"
)

var (
	testEnv   *envtest.Environment
	k8sClient client.WithWatch
	warnings  warningList
)

type warningList []string

func (list *warningList) HandleWarningHeader(_ int, _ string, text string) {
	*list = append(*list, text)
}

func TestWebhooks(t *testing.T) {
	RegisterFailHandler(Fail)
	SetDefaultEventuallyTimeout(30 * time.Second)
	RunSpecs(t, "Webhook Suite")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	Expect(vaultv1.AddToScheme(scheme.Scheme)).To(Succeed())
	Expect(vaultv2.AddToScheme(scheme.Scheme)).To(Succeed())
	config := filepath.Join("..", "..", "..", "config")
	testEnv = &envtest.Environment{
		CRDDirectoryPaths:     []string{filepath.Join(config, "crd", "bases")},
		ErrorIfCRDPathMissing: true,
		WebhookInstallOptions: envtest.WebhookInstallOptions{Paths: []string{filepath.Join(config, "webhook")}},
	}
	// With a folder of the suite's, the API server keeps its certificates when it restarts. With the flags,
	// kube-apiserver also starts on a machine that has only loopback.
	server := testEnv.ControlPlane.GetAPIServer()
	server.CertDir = GinkgoT().TempDir()
	server.Configure().Set("advertise-address", "127.0.0.1").Set("endpoint-reconciler-type", "none")
	began := time.Now()
	cfg, err := testEnv.Start()
	Expect(err).NotTo(HaveOccurred())
	AddReportEntry("Environment.Start", time.Since(began).String())
	DeferCleanup(testEnv.Stop)
	cfg.WarningHandler = &warnings
	k8sClient, err = client.NewWithWatch(cfg, client.Options{})
	Expect(err).NotTo(HaveOccurred())

	install := &testEnv.WebhookInstallOptions
	mgr, err := ctrl.NewManager(cfg, ctrl.Options{
		WebhookServer: webhook.NewServer(webhook.Options{
			Host: install.LocalServingHost, Port: install.LocalServingPort, CertDir: install.LocalServingCertDir,
		}),
		Metrics: metricsserver.Options{BindAddress: "0"},
	})
	Expect(err).NotTo(HaveOccurred())
	Expect(SetupBackupWebhookWithManager(mgr)).To(Succeed())
	ctx, cancel := context.WithCancel(context.Background())
	DeferCleanup(cancel)
	go func() {
		defer GinkgoRecover()
		Expect(mgr.Start(ctx)).To(Succeed())
	}()
	Eventually(func() error { return mgr.GetWebhookServer().StartedChecker()(nil) }).Should(Succeed())
})
