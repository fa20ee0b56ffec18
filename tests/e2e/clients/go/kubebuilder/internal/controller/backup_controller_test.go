package controller

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	vaultv1 "kubeloop.test/clients/kubebuilder/api/v1"
)

var _ = Describe("The Backup controller", Ordered, func() {
	key := client.ObjectKey{Namespace: "default", Name: "orders"}
	backup, cronJob := &vaultv1.Backup{}, &batchv1.CronJob{}
	schedule := func(ctx context.Context) (string, error) {
		err := k8sClient.Get(ctx, key, cronJob)
		return cronJob.Spec.Schedule, err
	}
	patch := func(text string) client.Patch { return client.RawPatch("application/merge-patch+json", []byte(text)) }

	It("makes a CronJob that the Backup owns", func(ctx context.Context) {
		backup.Namespace, backup.Name = key.Namespace, key.Name
		backup.Spec = vaultv1.BackupSpec{Database: "orders", At: "03:30", Image: "postgres:17"}
		Expect(k8sClient.Create(ctx, backup)).To(Succeed())
		Expect(backup.Spec.Keep).To(BeEquivalentTo(7))
		Eventually(schedule).WithContext(context.Background()).Should(Equal("30 03 * * *"))
		Expect(metav1.IsControlledBy(cronJob, backup)).To(BeTrue())
	})

	It("follows a change, unless the schema forbids it", func(ctx context.Context) {
		Expect(k8sClient.Patch(ctx, backup, patch(`{"spec": {"at": "04:15"}}`))).To(Succeed())
		Eventually(schedule).WithContext(context.Background()).Should(Equal("15 04 * * *"))
		Expect(k8sClient.Patch(ctx, backup, patch(`{"spec": {"database": "other"}}`))).
			To(MatchError(ContainSubstring("the database cannot be changed")))
	})

	It("reports the status that the suite gives the CronJob", func(ctx context.Context) {
		succeeded := patch(`{"status": {"lastSuccessfulTime": "2026-01-01T04:15:00Z"}}`)
		Expect(k8sClient.Status().Patch(ctx, cronJob, succeeded)).To(Succeed())
		Eventually(func(g Gomega) {
			g.Expect(k8sClient.Get(ctx, key, backup)).To(Succeed())
			g.Expect(meta.IsStatusConditionTrue(backup.Status.Conditions, "Saved")).To(BeTrue())
		}).Should(Succeed())
	})

	It("lets a deleted Backup go, whose CronJob nobody collects", func(ctx context.Context) {
		Expect(backup.Finalizers).To(ConsistOf(finalizer))
		Expect(k8sClient.Delete(ctx, backup)).To(Succeed())
		Eventually(func() error { return k8sClient.Get(ctx, key, backup) }).Should(MatchError(apierrors.IsNotFound, "gone"))
		Consistently(schedule).WithContext(context.Background()).Should(Equal("15 04 * * *"))
	})
})

var _ = Describe("The control plane", func() {
	It("has the flags of the suite", func(ctx context.Context) {
		privileged := true
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"}}
		pod.Spec.Containers = []corev1.Container{
			{Name: "web", Image: "nginx:1.27", SecurityContext: &corev1.SecurityContext{Privileged: &privileged}},
		}
		Expect(k8sClient.Create(ctx, pod)).To(Succeed())
		Expect(pod.Spec.Containers[0].ImagePullPolicy).To(Equal(corev1.PullAlways))
		Expect(pod.Spec.ServiceAccountName).To(BeEmpty())
		Expect(k8sClient.List(ctx, &autoscalingv1.HorizontalPodAutoscalerList{})).
			To(MatchError(meta.IsNoMatchError, "not served"))
	})

	It("gives a new user no rights", func(ctx context.Context) {
		user, err := testEnv.AddUser(envtest.User{Name: "jo"}, nil)
		Expect(err).NotTo(HaveOccurred())
		own, err := client.New(user.Config(), client.Options{})
		Expect(err).NotTo(HaveOccurred())
		Expect(own.List(ctx, &vaultv1.BackupList{})).To(MatchError(apierrors.IsForbidden, "forbidden"))
	})
})
