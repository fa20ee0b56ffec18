// Package controller keeps a CronJob for each Backup.
package controller

import (
	"context"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	vaultv1 "kubeloop.test/clients/kubebuilder/api/v1"
)

const finalizer = "vault.example.com/cleanup"

type BackupReconciler struct {
	client.Client
}

func (r *BackupReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	backup := &vaultv1.Backup{}
	if err := r.Get(ctx, req.NamespacedName, backup); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !backup.DeletionTimestamp.IsZero() {
		controllerutil.RemoveFinalizer(backup, finalizer)
		return ctrl.Result{}, client.IgnoreNotFound(r.Update(ctx, backup))
	}
	if controllerutil.AddFinalizer(backup, finalizer) {
		return ctrl.Result{}, r.Update(ctx, backup)
	}
	cronJob := &batchv1.CronJob{ObjectMeta: metav1.ObjectMeta{Name: backup.Name, Namespace: backup.Namespace}}
	_, err := controllerutil.CreateOrUpdate(ctx, r.Client, cronJob, func() error {
		hour, minute, _ := strings.Cut(backup.Spec.At, ":")
		cronJob.Spec.Schedule = minute + " " + hour + " * * *"
		pod := &cronJob.Spec.JobTemplate.Spec.Template.Spec
		if len(pod.Containers) == 0 {
			pod.RestartPolicy = corev1.RestartPolicyNever
			pod.Containers = []corev1.Container{{Name: "dump"}}
		}
		pod.Containers[0].Image = backup.Spec.Image
		return ctrl.SetControllerReference(backup, cronJob, r.Scheme())
	})
	if err != nil {
		return ctrl.Result{}, err
	}
	saved := metav1.Condition{
		Type: "Saved", Status: metav1.ConditionFalse, Reason: "Waiting", ObservedGeneration: backup.Generation,
	}
	if cronJob.Status.LastSuccessfulTime != nil {
		saved.Status, saved.Reason = metav1.ConditionTrue, "JobSucceeded"
	}
	if !meta.SetStatusCondition(&backup.Status.Conditions, saved) {
		return ctrl.Result{}, nil
	}
	return ctrl.Result{}, r.Status().Update(ctx, backup)
}

func (r *BackupReconciler) SetupWithManager(mgr ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(mgr).For(&vaultv1.Backup{}).Owns(&batchv1.CronJob{}).Complete(r)
}
