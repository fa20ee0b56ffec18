package v1

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	vaultv1 "kubeloop.test/clients/kubebuilder/api/v1"
	vaultv2 "kubeloop.test/clients/kubebuilder/api/v2"
)

var generated = metav1.ObjectMeta{Namespace: "default", GenerateName: "backup-"}

func backupAt(at string) *vaultv1.Backup {
	return &vaultv1.Backup{ObjectMeta: generated, Spec: vaultv1.BackupSpec{Database: "orders", At: at}}
}

func backupV2At(hour, minute int32) *vaultv2.Backup {
	spec := vaultv2.BackupSpec{Database: "orders", Time: vaultv2.Time{Hour: hour, Minute: minute}}
	return &vaultv2.Backup{ObjectMeta: generated, Spec: spec}
}

var _ = Describe("The defaulting webhook", func() {
	It("fills in the image, also in the other version", func(ctx context.Context) {
		first, second := backupAt("03:30"), backupV2At(3, 30)
		Expect(k8sClient.Create(ctx, first)).To(Succeed())
		Expect(k8sClient.Create(ctx, second)).To(Succeed())
		Expect([]string{first.Spec.Image, second.Spec.Image}).To(HaveEach("postgres:17"))
	})
})

var _ = Describe("The validating webhook", func() {
	It("refuses a wrong time in both versions", func(ctx context.Context) {
		for _, backup := range []client.Object{backupAt("25:00"), backupV2At(25, 0)} {
			err := k8sClient.Create(ctx, backup)
			Expect(err).To(MatchError(apierrors.IsInvalid, "invalid"))
			Expect(err).To(MatchError(HavePrefix(`admission webhook "vbackup-v1.kb.io" denied the request`)))
			Expect(err).To(MatchError(HaveSuffix(`spec.at: Invalid value: "25:00": is no time of day`)))
		}
	})

	It("warns, also in a dry run", func(ctx context.Context) {
		backup := backupAt("03:30")
		backup.Spec.Keep = 1
		Expect(k8sClient.Create(ctx, backup, client.DryRunAll)).To(Succeed())
		Expect(warnings).To(ContainElement("one copy is not enough"))
		Expect(k8sClient.Get(ctx, client.ObjectKeyFromObject(backup), backup)).To(MatchError(apierrors.IsNotFound, "gone"))
	})

	It("sees the old object of an update and of a deletion", func(ctx context.Context) {
		backup := backupAt("03:30")
		backup.Labels = map[string]string{"protected": "true"}
		Expect(k8sClient.Create(ctx, backup)).To(Succeed())
		backup.Spec.Keep = 2
		Expect(k8sClient.Update(ctx, backup)).To(MatchError(HaveSuffix("keep can only grow")))
		Expect(k8sClient.Delete(ctx, backup)).To(MatchError(apierrors.IsForbidden, "forbidden"))
		backup.Spec.Keep, backup.Labels = 9, nil
		Expect(k8sClient.Update(ctx, backup)).To(Succeed())
		Expect(k8sClient.Delete(ctx, backup)).To(Succeed())
	})
})

var _ = Describe("The conversion webhook", func() {
	It("stores v2 as v1", func(ctx context.Context) {
		written, read := backupV2At(4, 5), &vaultv1.Backup{}
		Expect(k8sClient.Create(ctx, written)).To(Succeed())
		Expect(k8sClient.Get(ctx, client.ObjectKeyFromObject(written), read)).To(Succeed())
		Expect(read.Spec.At).To(Equal("04:05"))
	})

	It("converts lists and watches", func(ctx context.Context) {
		written, list := backupAt("21:45"), &vaultv2.BackupList{}
		written.Labels = map[string]string{"watched": "true"}
		chosen := client.MatchingLabels(written.Labels)
		changes, err := k8sClient.Watch(ctx, list, chosen)
		Expect(err).NotTo(HaveOccurred())
		defer changes.Stop()
		Expect(k8sClient.Create(ctx, written)).To(Succeed())
		hasTime := HaveField("Spec.Time", vaultv2.Time{Hour: 21, Minute: 45})
		Eventually(changes.ResultChan()).Should(Receive(And(HaveField("Type", watch.Added), HaveField("Object", hasTime))))
		Expect(k8sClient.List(ctx, list, chosen)).To(Succeed())
		Expect(list.Items).To(ConsistOf(hasTime))
	})

	It("goes on after a restart of only the API server", func(ctx context.Context) {
		written, read := backupAt("12:00"), &vaultv2.Backup{}
		Expect(k8sClient.Create(ctx, written)).To(Succeed())
		Expect(testEnv.ControlPlane.APIServer.Stop()).To(Succeed())
		Expect(testEnv.ControlPlane.APIServer.Start()).To(Succeed())
		Eventually(func() error { return k8sClient.Get(ctx, client.ObjectKeyFromObject(written), read) }).Should(Succeed())
		Expect(read.UID).To(Equal(written.UID))
		Expect(read.Spec.Time.Hour).To(BeEquivalentTo(12))
	})
})
