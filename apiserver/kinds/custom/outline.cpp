// Cuts the schemas out of the text of a definition, and decodes the rest.
#include "apiserver/kinds/custom/definition/approval.hpp"
#include "apiserver/kinds/custom/outline.hpp"

#include <algorithm>

namespace kubeloop::apiserver {
namespace {

// The position of the quote that ends the string which begins at `at`.
std::size_t end_of_stored_string(std::string_view text, std::size_t at) {
  for (;;) {
    at = text.find('"', at + 1);
    if (at == text.npos) return text.size();
    const std::size_t backslashes = at - 1 - text.find_last_not_of('\\', at - 1);
    if (backslashes % 2 == 0) return at;
  }
}

// The length of the object with which `text` begins. The hub has written it, so it is valid JSON.
std::size_t length_of_stored_object(std::string_view text) {
  int depth = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"') {
      at = end_of_stored_string(text, at);
    } else if (text[at] == '{') {
      ++depth;
    } else if (text[at] == '}' && --depth == 0) {
      return at + 1;
    }
  }
  return text.size();
}

}  // namespace

const DefinitionCondition* DefinitionStatus::find(std::string_view type) const {
  const auto found = std::ranges::find(conditions, type, &DefinitionCondition::type);
  return found == conditions.end() ? nullptr : &*found;
}

bool DefinitionStatus::is_true(std::string_view type) const {
  const auto* condition = find(type);
  return condition != nullptr && condition->status == "True";
}

bool Outline::has_cleanup_finalizer() const {
  return std::ranges::count(metadata.finalizers, kCleanupFinalizer) > 0;
}

Outline read_outline(api::StoredTextPtr text) {
  // Within a string, such as the annotation of `kubectl apply`, the second quote would be escaped.
  constexpr std::string_view kBegin = R"("openAPIV3Schema":{)";
  std::vector<std::string_view> schemas;
  std::string numbered;
  std::string_view rest = text->json;
  for (std::size_t at = 0; (at = rest.find(kBegin)) != rest.npos;) {
    const std::size_t brace = at + kBegin.size() - 1;
    numbered.append(rest.substr(0, brace)).append(std::to_string(schemas.size()));
    rest.remove_prefix(brace);
    schemas.push_back(rest.substr(0, length_of_stored_object(rest)));
    rest.remove_prefix(schemas.back().size());
  }
  numbered += rest;
  Outline outline = api::decode_view<Outline>(numbered).value_or(Outline());
  std::erase_if(outline.metadata.annotations, [](const auto& one) { return one.first != kApprovalAnnotation; });
  outline.text = std::move(text);
  outline.schemas = std::move(schemas);
  return outline;
}

}  // namespace kubeloop::apiserver
