// Implements findings.hpp.
#include "apiserver/kinds/custom/schema/findings.hpp"

#include <algorithm>
#include <set>

#include "apiserver/kinds/custom/schema/limits.hpp"
#include "libs/api/field_error.hpp"

namespace kubeloop::apiserver::structural {

std::string Place::text() const {
  std::string out;
  append_to(out, true);
  return out.empty() && is_root() ? "<nil>" : out;
}

std::string Place::dotted() const {
  std::string out;
  append_to(out, false);
  return out;
}

void Place::append_to(std::string& out, bool has_keys_in_brackets) const {
  if (parent_ != nullptr) parent_->append_to(out, has_keys_in_brackets);
  if (step_ == Step::kItem) {
    out.append("[").append(std::to_string(index_)).append("]");
  } else if (step_ == Step::kKey && has_keys_in_brackets) {
    out.append("[").append(name_).append("]");
  } else {
    if (step_ == Step::kKey || !out.empty()) out += '.';
    out += name_;
  }
}

bool Findings::is_full() const {
  return size() >= api::field::kEnoughErrors || bytes_ >= kMaxReportedBytes;
}

void Findings::add(StatusCause error) {
  if (is_full()) return;
  bytes_ += error.field.size() + error.message.size();
  errors_.push_back(std::move(error));
}

void Findings::keep_first(std::size_t count) {
  while (size() > count) {
    bytes_ -= errors_.back().field.size() + errors_.back().message.size();
    errors_.pop_back();
  }
}

void Findings::drop_repeated() {
  const std::vector<StatusCause> added(errors_.begin() + static_cast<std::ptrdiff_t>(first_), errors_.end());
  keep_first(0);
  std::set<std::pair<std::string_view, std::string_view>> seen;
  for (const StatusCause& error : added) {
    if (seen.emplace(error.field, error.message).second) add(error);
  }
}

bool Notes::is_full() const {
  return texts_ == nullptr || texts_->size() - first_ >= api::field::kEnoughErrors || bytes_ >= kMaxReportedBytes;
}

void Notes::add(std::string text) {
  if (is_full()) return;
  bytes_ += text.size();
  texts_->push_back(std::move(text));
}

void Notes::sort() {
  if (texts_ != nullptr) std::sort(texts_->begin() + static_cast<std::ptrdiff_t>(first_), texts_->end());
}

}  // namespace kubeloop::apiserver::structural
