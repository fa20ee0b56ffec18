// Package v1 defaults and validates Backups, and serves their conversion.
package v1

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	vaultv1 "kubeloop.test/clients/kubebuilder/api/v1"
)

func SetupBackupWebhookWithManager(mgr ctrl.Manager) error {
	return ctrl.NewWebhookManagedBy(mgr, &vaultv1.Backup{}).
		WithDefaulter(BackupDefaulter{}).
		WithValidator(BackupValidator{}).
		Complete()
}

type BackupDefaulter struct{}

func (BackupDefaulter) Default(_ context.Context, backup *vaultv1.Backup) error {
	if backup.Spec.Image == "" {
		backup.Spec.Image = "postgres:17"
	}
	return nil
}

type BackupValidator struct{}

func (BackupValidator) ValidateCreate(_ context.Context, backup *vaultv1.Backup) (admission.Warnings, error) {
	if _, err := time.Parse("15:04", backup.Spec.At); err != nil {
		wrong := field.Invalid(field.NewPath("spec", "at"), backup.Spec.At, "is no time of day")
		return nil, apierrors.NewInvalid(backup.GroupVersionKind().GroupKind(), backup.Name, field.ErrorList{wrong})
	}
	if backup.Spec.Keep == 1 {
		return admission.Warnings{"one copy is not enough"}, nil
	}
	return nil, nil
}

func (v BackupValidator) ValidateUpdate(ctx context.Context, old, backup *vaultv1.Backup) (admission.Warnings, error) {
	if backup.Spec.Keep < old.Spec.Keep {
		return nil, errors.New("keep can only grow")
	}
	return v.ValidateCreate(ctx, backup)
}

func (BackupValidator) ValidateDelete(_ context.Context, backup *vaultv1.Backup) (admission.Warnings, error) {
	if backup.Labels["protected"] == "true" {
		return nil, errors.New("it is protected")
	}
	return nil, nil
}
