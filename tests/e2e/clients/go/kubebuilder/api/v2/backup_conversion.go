package v2

import (
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/conversion"

	vaultv1 "kubeloop.test/clients/kubebuilder/api/v1"
)

func (src *Backup) ConvertTo(hub conversion.Hub) error {
	dst := hub.(*vaultv1.Backup)
	dst.ObjectMeta = src.ObjectMeta
	at := fmt.Sprintf("%02d:%02d", src.Spec.Time.Hour, src.Spec.Time.Minute)
	dst.Spec = vaultv1.BackupSpec{Database: src.Spec.Database, At: at, Image: src.Spec.Image, Keep: src.Spec.Keep}
	dst.Status.Conditions = src.Status.Conditions
	return nil
}

func (dst *Backup) ConvertFrom(hub conversion.Hub) error {
	src := hub.(*vaultv1.Backup)
	dst.ObjectMeta = src.ObjectMeta
	dst.Spec = BackupSpec{Database: src.Spec.Database, Image: src.Spec.Image, Keep: src.Spec.Keep}
	dst.Status.Conditions = src.Status.Conditions
	_, err := fmt.Sscanf(src.Spec.At, "%d:%d", &dst.Spec.Time.Hour, &dst.Spec.Time.Minute)
	return err
}
