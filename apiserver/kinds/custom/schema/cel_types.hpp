// The types that expressions of CEL see for schemas, with the sizes from which their cost is estimated. Pure. Source:
// SchemaDeclType of k8s.io/apiserver/pkg/cel/common.
#pragma once
#include <map>

#include "apiserver/kinds/custom/schema/node.hpp"
#include "libs/cel/type.hpp"

namespace kubeloop::apiserver::structural {

// The type of a whole object with this schema, called `name`; null if the schema has no type.
cel::TypePtr cel_type_of_resource(const Json& schema, const std::string& name);

// False for a schema without a type, and for lists and maps of such values: expressions cannot reach them.
bool has_cel_type(const Node& node);

struct DeclaredType {
  cel::TypePtr type;           // null unless has_cel_type()
  std::string name;            // that of an object type; the names of the object types in it begin with this one
  std::int64_t min_bytes = 0;  // of the JSON of a value
};

// How many values of a type fit into one request.
std::uint64_t most_values_in_request(const DeclaredType& declared);

// Makes the type of each node with rules once, together with those of the nodes below it.
class TypeDeclarations {
 public:
  // `is_resource`: it has apiVersion, kind, metadata.name and metadata.generateName, whatever its schema says.
  DeclaredType declare(const Node& node, bool is_resource, std::string name);
  // The type that declare() has made for a node with rules; null if it has made none.
  const DeclaredType* find(const Node& node) const;

 private:
  DeclaredType declare_object(const Node& node, bool is_resource, const std::string& name);
  DeclaredType declare_collection(const Node& node, const std::string& name);

  std::map<const Node*, DeclaredType> with_rules_;  // only looked up
  std::size_t shortened_names_ = 0;
};

}  // namespace kubeloop::apiserver::structural
