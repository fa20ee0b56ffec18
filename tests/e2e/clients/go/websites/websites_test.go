// An operator with a type of its own, written with controller-runtime, on a running cluster (KUBECONFIG). It keeps a
// Deployment for each Website, reports in the status, and has a finalizer.
package websites

import (
	"context"
	_ "embed"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr/testr"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/yaml"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

//go:embed websites.yaml
var definitionText []byte

const finalizer = "web.example.com/release-domain"

type reconciler struct {
	client.Client
	domains sync.Map // stands for something outside the cluster, which the finalizer cleans up
}

func (r *reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	site := &Website{}
	if err := r.Get(ctx, request.NamespacedName, site); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !site.DeletionTimestamp.IsZero() {
		r.domains.Delete(site.Name)
		controllerutil.RemoveFinalizer(site, finalizer)
		return ctrl.Result{}, client.IgnoreNotFound(r.Update(ctx, site))
	}
	if controllerutil.AddFinalizer(site, finalizer) {
		return ctrl.Result{}, r.Update(ctx, site)
	}
	r.domains.Store(site.Name, true)

	labels := map[string]string{"website": site.Name}
	deployment := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Name: site.Name, Namespace: site.Namespace}}
	_, err := controllerutil.CreateOrUpdate(ctx, r.Client, deployment, func() error {
		if deployment.CreationTimestamp.IsZero() {
			deployment.Spec.Selector = &metav1.LabelSelector{MatchLabels: labels}
			deployment.Spec.Template.Labels = labels
			deployment.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main"}}
		}
		deployment.Spec.Replicas = &site.Spec.Replicas
		deployment.Spec.Template.Spec.Containers[0].Image = site.Spec.Image
		return ctrl.SetControllerReference(site, deployment, r.Scheme())
	})
	if err != nil {
		return ctrl.Result{}, err
	}

	ready := metav1.Condition{Type: "Ready", Status: metav1.ConditionFalse, Reason: "Deploying",
		ObservedGeneration: site.Generation}
	if deployment.Status.AvailableReplicas == site.Spec.Replicas {
		ready.Status, ready.Reason = metav1.ConditionTrue, "Available"
	}
	meta.SetStatusCondition(&site.Status.Conditions, ready)
	site.Status.Replicas = deployment.Status.AvailableReplicas
	site.Status.Selector = "website=" + site.Name
	return ctrl.Result{}, r.Status().Update(ctx, site)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func until(t *testing.T, what string, holds func() error) {
	t.Helper()
	var err error
	for end := time.Now().Add(40 * time.Second); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if err = holds(); err == nil {
			return
		}
	}
	t.Fatalf("not within 40 s: %s: %v", what, err)
}

func isGone(t *testing.T, direct client.Client, object client.Object) func() error {
	return func() error {
		err := direct.Get(t.Context(), client.ObjectKeyFromObject(object), object)
		if apierrors.IsNotFound(err) {
			return nil
		}
		return fmt.Errorf("still there (%v)", err)
	}
}

// startOperator runs the controller until the test ends.
func startOperator(t *testing.T, scheme *runtime.Scheme) *reconciler {
	t.Helper()
	manager, err := ctrl.NewManager(ctrl.GetConfigOrDie(),
		ctrl.Options{Scheme: scheme, Logger: testr.New(t), Metrics: server.Options{BindAddress: "0"}})
	check(t, err)
	operator := &reconciler{Client: manager.GetClient()}
	check(t, ctrl.NewControllerManagedBy(manager).For(&Website{}).Owns(&appsv1.Deployment{}).Complete(operator))
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error)
	go func() { ended <- manager.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		check(t, <-ended)
	})
	return operator
}

func TestOperatorWithItsOwnType(t *testing.T) {
	scheme := runtime.NewScheme()
	check(t, clientgoscheme.AddToScheme(scheme))
	check(t, schemeBuilder.AddToScheme(scheme))
	direct, err := client.New(ctrl.GetConfigOrDie(), client.Options{Scheme: scheme})
	check(t, err)
	definition := &unstructured.Unstructured{}
	check(t, yaml.Unmarshal(definitionText, &definition.Object))
	check(t, direct.Create(t.Context(), definition))
	until(t, "the kind is served", func() error { return direct.List(t.Context(), &WebsiteList{}) })
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "websites-"}}
	check(t, direct.Create(t.Context(), namespace))
	operator := startOperator(t, scheme)

	site := &Website{ObjectMeta: metav1.ObjectMeta{Name: "shop", Namespace: namespace.Name},
		Spec: WebsiteSpec{Image: "nginx:latest"}}
	if err := direct.Create(t.Context(), site); !apierrors.IsInvalid(err) || !strings.Contains(err.Error(), "name a version") {
		t.Fatalf("an image without a version: %v", err)
	}
	site.Spec.Image = "nginx:1.27"
	check(t, direct.Create(t.Context(), site))
	isReadyWith := func(replicas int32, generation int64) func() error {
		return func() error {
			check(t, direct.Get(t.Context(), client.ObjectKeyFromObject(site), site))
			ready := meta.FindStatusCondition(site.Status.Conditions, "Ready")
			if ready == nil || ready.Status != metav1.ConditionTrue || ready.ObservedGeneration != generation ||
				site.Status.Replicas != replicas {
				return fmt.Errorf("the status is %+v", site.Status)
			}
			return nil
		}
	}
	until(t, "the default of two pods is ready", isReadyWith(2, 1))
	scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: 3}}
	scale.Name, scale.Namespace = site.Name, site.Namespace
	check(t, direct.SubResource("scale").Update(t.Context(), site, client.WithSubResourceBody(scale)))
	until(t, "three pods are ready", isReadyWith(3, 2))

	deployment := &appsv1.Deployment{}
	check(t, direct.Get(t.Context(), client.ObjectKeyFromObject(site), deployment))
	if !metav1.IsControlledBy(deployment, site) {
		t.Errorf("the owners of the Deployment are %v", deployment.OwnerReferences)
	}
	check(t, direct.Delete(t.Context(), site))
	until(t, "the Website is gone", isGone(t, direct, site))
	if _, isKept := operator.domains.Load("shop"); isKept {
		t.Error("the Website has gone before its finalizer has run")
	}
	until(t, "the Deployment goes with its owner", isGone(t, direct, deployment))

	// The deletion of a namespace waits for the operator, too.
	blog := &Website{ObjectMeta: metav1.ObjectMeta{Name: "blog", Namespace: namespace.Name}, Spec: site.Spec}
	check(t, direct.Create(t.Context(), blog))
	until(t, "the operator has seen the second Website", func() error {
		if _, isKnown := operator.domains.Load("blog"); !isKnown {
			return fmt.Errorf("it has no domain")
		}
		return nil
	})
	check(t, direct.Delete(t.Context(), namespace))
	until(t, "the namespace is gone", isGone(t, direct, namespace))
	if _, isKept := operator.domains.Load("blog"); isKept {
		t.Error("the namespace has gone before the finalizer has run")
	}
	check(t, direct.Delete(t.Context(), definition))
	until(t, "the definition is gone", isGone(t, direct, definition))
}
