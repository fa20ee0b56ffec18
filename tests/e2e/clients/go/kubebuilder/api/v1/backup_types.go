// Package v1 has the version in which Backups are stored.
package v1

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/scheme"
)

var (
	GroupVersion = schema.GroupVersion{Group: "vault.example.com", Version: "v1"}
	AddToScheme  = (&scheme.Builder{GroupVersion: GroupVersion}).Register(&Backup{}, &BackupList{}).AddToScheme
)

// Backup copies a database once a day.
type Backup struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   BackupSpec   `json:"spec"`
	Status BackupStatus `json:"status,omitempty"`
}

type BackupSpec struct {
	Database string `json:"database"`
	// At is the time of day: "03:30".
	At    string `json:"at"`
	Image string `json:"image,omitempty"`
	Keep  int32  `json:"keep,omitempty"`
}

type BackupStatus struct {
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

type BackupList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []Backup `json:"items"`
}

// Hub marks the version from and to which the others convert.
func (*Backup) Hub() {}

func (in *Backup) DeepCopy() *Backup {
	out := *in
	in.ObjectMeta.DeepCopyInto(&out.ObjectMeta)
	out.Status.Conditions = slices.Clone(in.Status.Conditions)
	return &out
}

func (in *Backup) DeepCopyObject() runtime.Object { return in.DeepCopy() }

func (in *BackupList) DeepCopyObject() runtime.Object {
	out := &BackupList{TypeMeta: in.TypeMeta}
	in.ListMeta.DeepCopyInto(&out.ListMeta)
	for i := range in.Items {
		out.Items = append(out.Items, *in.Items[i].DeepCopy())
	}
	return out
}
