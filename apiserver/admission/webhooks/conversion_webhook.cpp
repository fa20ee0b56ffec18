// Writes ConversionReviews, and checks the objects that come back.
#include "apiserver/admission/webhooks/conversion_webhook.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/admission/webhooks/answer_fields.hpp"
#include "apiserver/admission/webhooks/review_client.hpp"
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/status.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kConversionGroup = "apiextensions.k8s.io";
constexpr Duration kConversionTimeout = std::chrono::seconds(30);
// A review is full from this size on, so that its answer stays within the limits of a JSON document.
constexpr std::size_t kFullReviewBytes = 256 * 1024;

constexpr AnswerField kConversionFields[] = {
    {"response", "object", "ConversionReview", "v1.ConversionResponse"},
    {"response.uid", "string", "ConversionResponse", "types.UID"},
    {"response.convertedObjects", "array", "ConversionResponse", "[]runtime.RawExtension"},
    {"response.result", "object", "ConversionResponse", "v1.Status"}};

// The objects of one review.
struct ConversionBatch {
  std::string uid, review_version, api_version;
  std::vector<Json*> objects;
  bool is_of_list = false;
};

// Takes objects from `next` on, and returns the review.
std::string fill_batch(ConversionBatch& batch, std::vector<Json>& objects, std::size_t& next) {
  std::string text = fmt::format(
      R"({{"kind":"ConversionReview","apiVersion":"{}/{}","request":{{"uid":"{}","desiredAPIVersion":"{}","objects":[)",
      kConversionGroup, batch.review_version, batch.uid, batch.api_version);
  for (; next < objects.size() && text.size() < kFullReviewBytes; ++next) {
    if (text_at(objects[next], "apiVersion") == batch.api_version) continue;
    if (!batch.objects.empty()) text += ',';
    api::append_document(text, objects[next]);
    batch.objects.push_back(&objects[next]);
  }
  return text + R"(]},"response":{"uid":"","convertedObjects":null,"result":{"metadata":{}}}})";
}

// These return what is wrong, or "".
std::string conversion_problem(const ConversionBatch& batch, const Json& answer) {
  const bool is_v1 = batch.review_version == "v1";
  auto checked = check_answer_fields(answer, kConversionFields);
  if (checked && is_v1) checked = check_answer_kind(answer, kConversionGroup, "ConversionReview");
  if (!checked) return checked.error().message();
  const Json& response = member(answer, "response");
  if (response.is_null()) return "no response provided";
  const auto& uid = text_at(response, "uid");
  if (is_v1 && uid != batch.uid)
    return fmt::format("expected response.uid=\"{}\", got {}", batch.uid, api::go_quoted(uid));
  const Json& result = member(response, "result");
  if (text_at(result, "status") == "Success") return "";
  if (!text_at(result, "message").empty()) return text_at(result, "message");
  return fmt::format("response.result.status was '{}', not 'Success'", text_at(result, "status"));
}

std::string converted_kind_problem(const std::string& api_version, const Json& original, const Json& converted) {
  const auto& version = text_at(converted, "apiVersion");
  if (version != api_version)
    return fmt::format("invalid groupVersion (expected {}, received {})", api_version, version);
  const auto& kind = text_at(converted, "kind");
  if (kind == text_at(original, "kind")) return "";
  return fmt::format("invalid kind (expected {}, received {})", text_at(original, "kind"), kind);
}

std::string identity_problem(const Json& before, const Json& after) {
  for (const auto& [name, shown] : {std::pair("name", "name"), {"namespace", "namespace"}, {"uid", "UID"}}) {
    if (text_at(before, name) == text_at(after, name)) continue;
    return fmt::format("must have the same {}: {} != {}", shown, text_at(before, name), text_at(after, name));
  }
  return "";
}

// How Go prints the type of a value of an unstructured object.
std::string_view unstructured_type(const Json& value) {
  if (value.is_number()) return value.is_number_integer() ? "int64" : "float64";
  if (value.is_structured()) return value.is_array() ? "[]interface {}" : "map[string]interface {}";
  if (value.is_null()) return "<nil>";
  return value.is_string() ? "string" : "bool";
}

std::string converted_metadata_problem(const Json& before, const Json& after) {
  if (after.is_null()) return "missing metadata in converted object";
  Json changed = Json::object();
  for (const char* name : {"labels", "annotations"}) {
    const Json& map = member(after, name);
    if (map.is_null()) continue;
    if (!map.is_object())
      return fmt::format("invalid metadata.{} of type {} in converted object", name, unstructured_type(map));
    for (auto it = map.begin(); it != map.end(); ++it) {
      if (it->is_string()) continue;
      return fmt::format("metadata.{}[{}] must be a string, but is {} in converted object", name, it.key(),
                         unstructured_type(*it));
    }
    if (map != member(before, name)) changed[name] = map;
  }
  FieldErrors errors;
  check_labels_and_annotations(changed, "metadata", errors);
  std::vector<std::string> texts;
  for (const StatusCause& error : errors) texts.push_back(error.field + ": " + error.message);
  return fmt::format(fmt::runtime(texts.size() > 1 ? "[{}]" : "{}"), fmt::join(texts, ", "));
}

// Returns the end of the error's message, or "".
std::string take_converted(const ConversionBatch& batch, std::size_t index, Json& converted) {
  Json& original = *batch.objects[index];
  const auto place = fmt::format("object at index {}", index);
  const auto object = batch.is_of_list ? "converted " + place : "object";
  auto problem = converted_kind_problem(batch.api_version, original, converted);
  if (!problem.empty()) return fmt::format("returned invalid {}: {}", batch.is_of_list ? object : place, problem);
  const Json& metadata = member(converted, "metadata");
  problem = identity_problem(member(original, "metadata"), metadata);
  if (!problem.empty()) return fmt::format("returned invalid {}: {}", object, problem);
  problem = converted_metadata_problem(member(original, "metadata"), metadata);
  if (!problem.empty())
    return fmt::format("returned invalid metadata{}: {}", batch.is_of_list ? " in " + place : "", problem);
  Json kept = original["metadata"].is_object() ? std::move(original["metadata"]) : Json::object();
  for (const char* name : {"labels", "annotations"}) take_member(kept, metadata, name);
  converted["metadata"] = std::move(kept);
  original = std::move(converted);
  return "";
}

std::string take_conversion_answer(const ConversionBatch& batch, Result<Json>& answer) {
  if (!answer) return "failed: " + answer.error().message();
  if (auto problem = conversion_problem(batch, *answer); !problem.empty()) return "failed: " + problem;
  Json& converted = (*answer)["response"]["convertedObjects"];
  if (converted.size() != batch.objects.size()) {
    return fmt::format("returned {} objects, expected {}", converted.size(), batch.objects.size());
  }
  for (std::size_t i = 0; i < batch.objects.size(); ++i) {
    if (auto problem = take_converted(batch, i, converted[i]); !problem.empty()) return problem;
  }
  return "";
}

}  // namespace

awaitable<Result<void>> convert_by_webhook(HubPtr hub, const Json* webhook, std::string api_version,
                                           std::vector<Json>* objects) {
  for (std::size_t next = 0; next < objects->size();) {
    if (text_at((*objects)[next], "apiVersion") == api_version) {
      ++next;
      continue;
    }
    const Json& first = (*objects)[next];
    ConversionBatch batch;
    batch.uid = hub->uids.uuid();
    batch.review_version = first_review_version(member(*webhook, "conversionReviewVersions"));
    batch.api_version = api_version;
    batch.is_of_list = objects->size() > 1;
    const auto subject = fmt::format("conversion webhook for {}, Kind={}{} ", text_at(first, "apiVersion"),
                                     text_at(first, "kind"), batch.is_of_list ? "List" : "");
    ReviewCall call;
    call.config = read_client_config(member(*webhook, "clientConfig"));
    call.group = kConversionGroup;
    call.version = batch.review_version;
    call.kind = "ConversionReview";
    call.timeout = kConversionTimeout;
    const std::size_t size = batch.is_of_list ? kFullReviewBytes : rough_size(&first);
    auto write = [&] { return fill_batch(batch, *objects, next); };
    call.body = co_await run_aside(hub->options.worker, size, write);
    auto posting = post_review(hub, std::move(call));
    auto answer = co_await std::move(posting);
    auto take = [&] { return take_conversion_answer(batch, answer); };
    const auto problem = co_await run_aside(hub->options.worker, size, take);
    if (!problem.empty()) co_return failure(api::plain_error(subject + problem));
  }
  co_return Result<void>();
}

}  // namespace kubeloop::apiserver
