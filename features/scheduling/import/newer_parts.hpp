// Finds what a dump has that some or all simulated releases lack: kinds and fields, fields behind a feature gate that
// is off, and the version of its nodes. What the import drops becomes gaps of the dump. The gaps name no object and no
// value, and so need no redaction. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <string_view>

#include "features/scheduling/import/import.hpp"
#include "features/scheduling/import/kept_fields.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::simulator {

// Each of these gaps begins with it.
inline constexpr std::string_view kNotUnderstood = "not understood: ";

class NewerParts {
 public:
  // Adds to `found`, which must outlive this.
  explicit NewerParts(NewerFindings& found) : found_(found) {}

  // Looks at an object that is no custom resource. One in a version that is not served is passed over.
  void look_at(const nlohmann::json& object);
  // The same for the lines of an object, without parsing them. False if some fields are not in block style, so that
  // the object must be parsed and given to look_at().
  bool look_at_lines(BlockLines lines, const std::string& api_version, const std::string& kind);
  // For a kind that is not imported. Does nothing if Kubernetes has it.
  void look_at_kind(const std::string& kind);

 private:
  void look_at_struct(const nlohmann::json& value, const api::Type& type, std::string& path);
  // Notes the field and returns null if no release understands it. `path` is that of its struct.
  const api::Field* find_field(const api::Type& type, std::string_view name, const std::string& path);
  void look_at_version(std::string_view version);
  void note(const std::string& what);

  NewerFindings& found_;
};

}  // namespace kubeloop::simulator
