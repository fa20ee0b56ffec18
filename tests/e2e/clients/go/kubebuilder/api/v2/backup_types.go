// Package v2 has the version of Backups whose time is structured.
package v2

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/scheme"
)

var (
	GroupVersion = schema.GroupVersion{Group: "vault.example.com", Version: "v2"}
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
	Time     Time   `json:"time"`
	Image    string `json:"image,omitempty"`
	Keep     int32  `json:"keep,omitempty"`
}

type Time struct {
	Hour   int32 `json:"hour"`
	Minute int32 `json:"minute"`
}

type BackupStatus struct {
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

type BackupList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []Backup `json:"items"`
}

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
