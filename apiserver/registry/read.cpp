// Handles GET and LIST: takes a snapshot of the object map, at the latest or an older revision, and writes it page by
// page.
#include "apiserver/registry/read.hpp"

#include <fmt/core.h>

#include "apiserver/admission/conversion.hpp"
#include "apiserver/fairness/flow_control.hpp"
#include "apiserver/hub/answer_format.hpp"
#include "apiserver/hub/output.hpp"
#include "apiserver/kinds/printers/newer_tables.hpp"
#include "apiserver/kinds/printers/table.hpp"
#include "apiserver/registry/list_options.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/request/negotiation.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/selected_members.hpp"
#include "libs/api/status.hpp"
#include "libs/base/worker_thread.hpp"
#include "libs/http/message_encoding.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr Duration kLongestWait = std::chrono::seconds(3);

constexpr const char* kContinueExpired =
    "The provided continue parameter is too old to display a consistent list result. You can start a new list without "
    "the continue parameter, or use the continue token in this response to retrieve the remainder of the results. "
    "Continuing with the provided token results in an inconsistent list - objects that were created, modified, or "
    "deleted between the time the first chunk was returned and now may show up in the list.";

// Takes the current objects of the collection. If the field selector requires one name or one node, only the objects
// with that name or node, found without a scan.
void take_current(const HubState& hub, const Endpoint& endpoint, std::string_view namespace_,
                  const ListOptions& options, const std::string& start, Snapshot& out) {
  auto name = options.fields.required_value("metadata.name");
  bool is_one_key = name && !name->empty() && (!endpoint.kind->is_namespaced || !namespace_.empty());
  if (is_one_key && name->find('/') == std::string::npos) {
    auto key = endpoint.key(namespace_, *name);
    if (auto object = hub.objects.get(key); object && key >= start) out.objects.push_back(std::move(object));
  } else if (auto node = options.fields.required_value("spec.nodeName"); node && !endpoint.kind->custom) {
    out.objects = hub.objects.list_on_node(*node, out.prefix, start);
  } else {
    out.objects = hub.objects.list(out.prefix, start);
  }
  out.revision = hub.objects.revision();
}

awaitable<Result<Snapshot>> continue_list(HubPtr hub, Endpoint endpoint, std::string namespace_, ListOptions options,
                                          Snapshot out) {
  if (options.revision != 0) {
    co_return failure(api::bad_request("specifying resource version is not allowed when using continue"));
  }
  auto token = decode_continue(options.continue_token);
  if (!token) co_return std::unexpected(token.error());
  auto start = out.prefix + token->start;
  if (token->revision < 0) {
    take_current(*hub, endpoint, namespace_, options, start, out);
    co_return out;
  }
  out.revision = static_cast<Revision>(token->revision);
  auto objects = hub->objects.list_at(out.prefix, start, out.revision);
  if (!objects) {
    if (objects.error().code() != 410) co_return std::unexpected(objects.error());
    co_return failure(api::expired(kContinueExpired, continue_at_latest(*token)));
  }
  out.objects = std::move(*objects);
  co_return out;
}

}  // namespace

awaitable<Result<Snapshot>> take_snapshot(HubPtr hub, Endpoint endpoint, std::string namespace_, ListOptions options) {
  Snapshot out;
  out.prefix = endpoint.prefix(namespace_);
  out.limit = options.limit;
  if (!options.continue_token.empty()) {
    auto page = co_await continue_list(hub, endpoint, namespace_, options, out);
    co_return page;
  }
  bool is_any = options.resource_version == "0";
  bool is_exact = options.revision_match == "Exact" ||
                  (options.revision != 0 && options.limit > 0 && options.revision_match.empty());
  // Kubernetes ignores the limit then, because its watch cache returns the whole list.
  if (is_any) out.limit = 0;
  Revision wanted = options.resource_version.empty() ? hub->store.current() : options.revision;
  bool is_there = co_await wait_until_applied(hub, wanted, kLongestWait);
  if (!is_there) co_return failure(api::too_large_resource_version(wanted, hub->objects.revision()));
  if (!is_exact || wanted == hub->objects.revision()) {
    take_current(*hub, endpoint, namespace_, options, out.prefix, out);
    co_return out;
  }
  out.revision = wanted;
  auto objects = hub->objects.list_at(out.prefix, out.prefix, wanted);
  if (!objects) {
    co_return failure(objects.error().code() == 410 ? api::list_expired() : objects.error());
  }
  out.objects = std::move(*objects);
  co_return out;
}

namespace {

// Returns the object with its header and content. For an older revision, reads them from the store.
awaitable<Result<StoredObjectPtr>> load_content(HubPtr hub, StoredObjectPtr object) {
  if (object->object && object->header) co_return object;
  auto change = co_await hub->store.change_at(object->revision, object->key);
  if (!change) co_return failure(change.error().code() == 410 ? api::list_expired() : change.error());
  auto out = std::make_shared<StoredObject>(*object);
  out->header = change->header;
  out->object = change->object;
  co_return out;
}

awaitable<Result<void>> load_as_served(HubPtr hub, const api::KindInfo* kind, std::span<StoredObjectPtr> objects) {
  for (auto& object : objects) {
    auto whole = co_await load_content(hub, object);
    if (!whole) co_return std::unexpected(whole.error());
    object = *whole;
  }
  co_return co_await convert_to_served(hub, kind, objects);
}

// A large object as a copy that shares only its text, so that another thread may decode it.
api::ObjectPtr for_long_work(const api::ObjectPtr& object) {
  if (object->weight() <= kLongWork) return object;
  return std::make_shared<const api::Object>(object->stored(), object->revision());
}

// How many objects to process before other requests can run. Checking a header is fast; copying the stored JSON
// ("splicing") is slower; decoding an object into a tree is the slowest.
constexpr std::size_t kHeadersPerSlice = 5000;
constexpr std::size_t kSplicesPerSlice = 500;
constexpr std::size_t kTreesPerSlice = 20;
constexpr std::size_t kTurnsPerSlice = 20;  // a list that takes turns (fairness/turns.hpp) does less in each

// Writes a list document in the format that the client asked for: its head, then each item.
class ListWriter {
 public:
  ListWriter(const Endpoint& endpoint, const Output& output, WallTime now, const Page& page)
      : endpoint_(endpoint), output_(output), now_(now), printer_(find_printer(endpoint.kind->group_resource())) {
    write_head(page);
  }

  // Whether the text of the objects is copied as it is stored, without decoding them.
  bool is_spliced() const { return output_.format.transform == Transform::kNone && !endpoint_.is_converted(); }

  const std::string& text() const { return out_; }
  void reserve(std::size_t bytes) { out_.reserve(bytes); }

  void add(const api::Object& object) {
    if (out_.back() != '[') out_ += ',';
    if (is_spliced()) {
      object.append_to(out_, endpoint_.kind->custom != nullptr);
      return;
    }
    if (output_.format.transform == Transform::kTable) return add_row(object);
    if (output_.format.transform == Transform::kPartialObjectMetadata && !endpoint_.is_converted())
      return object.append_metadata_to(out_, output_.format.transform_version);
    auto tree = object_tree(endpoint_, object);
    if (output_.format.transform == Transform::kPartialObjectMetadata) {
      out_ += api::json_text(partial_metadata(tree, output_.format.transform_version));
    } else {
      tree.erase("kind");
      tree.erase("apiVersion");
      out_ += api::json_text(tree);
    }
  }

  std::string finish() {
    // As in Kubernetes, only these lists are null when they are empty.
    const bool may_be_null = output_.format.transform == Transform::kTable
                                 ? !endpoint_.kind->custom && has_null_rows(endpoint_.kind->group_resource())
                                 : output_.format.transform == Transform::kPartialObjectMetadata;
    const bool is_null = may_be_null && out_.back() == '[';
    if (is_null) out_.pop_back();
    out_ += is_null ? "null}" : "]}";
    return std::move(out_);
  }

 private:
  void write_head(const Page& page) {
    std::string metadata;
    const bool is_unstructured = endpoint_.kind->custom && output_.format.transform == Transform::kNone;
    if (!page.continue_token.empty() || is_unstructured) metadata += R"("continue":")" + page.continue_token + R"(",)";
    if (page.remaining) metadata += fmt::format(R"("remainingItemCount":{},)", *page.remaining);
    if (page.revision != 0) metadata += fmt::format(R"("resourceVersion":"{}")", page.revision);
    auto meta_version = "meta.k8s.io/" + output_.format.transform_version;
    auto begin = [&](std::string_view kind, std::string_view version) {
      out_ += fmt::format(R"({{"kind":"{}","apiVersion":"{}","metadata":{{{}}},)", kind, version, metadata);
    };
    switch (output_.format.transform) {
      case Transform::kTable:
        if (endpoint_.kind->group_resource() == "storageclasses.storage.k8s.io") find_default_class(page);
        begin("Table", meta_version);
        api::append_name(out_, "columnDefinitions");
        api::append_document(out_, make_rows({}, IncludeObject::kNone).at("columnDefinitions"));
        out_ += R"(,"rows":[)";
        return;
      case Transform::kPartialObjectMetadata:
        begin("PartialObjectMetadataList", meta_version);
        break;
      case Transform::kNone:
        begin(endpoint_.kind->list_kind, endpoint_.kind->api_version());
        break;
    }
    out_ += R"("items":[)";
  }
  void find_default_class(const Page& page) {
    if (!endpoint_.kind->gates.is_on("EffectiveDefaultClassMarker")) return;
    std::vector<Json> classes;
    for (const auto& stored : page.objects) classes.push_back(stored->object->copy_document());
    default_class_ = effective_default_class(classes);
  }
  // What a row has of its object is copied from the stored text, if that is as the client wants it.
  void add_row(const api::Object& object) {
    const bool is_copied = !endpoint_.is_converted() && output_.include_object != IncludeObject::kNone;
    std::vector<Json> one;
    one.push_back(printed_tree(object));
    Json table = make_rows(one, is_copied ? IncludeObject::kNone : output_.include_object);
    Json& row = table.at("rows").at(0);
    if (!default_class_.empty() && row["cells"][0] == default_class_) row["cells"][0] = default_class_ + " (default)";
    if (is_copied) row.erase("object");
    api::append_document(out_, row);
    if (!is_copied) return;
    out_.back() = ',';
    api::append_name(out_, "object");
    if (output_.include_object == IncludeObject::kObject) {
      object.append_to(out_, true);
    } else {
      object.append_metadata_to(out_, output_.format.transform_version);
    }
    out_ += '}';
  }
  Json printed_tree(const api::Object& object) {
    if (printer_.members == nullptr || endpoint_.is_converted()) return object_tree(endpoint_, object);
    text_.clear();
    object.append_to(text_, false);
    return api::parse_selected_members(text_, printer_.members());
  }
  Json make_rows(const std::vector<Json>& objects, IncludeObject include_object) const {
    TableOptions options;
    options.include_object = include_object;
    options.has_columns = objects.empty();
    options.api_version = "meta.k8s.io/" + output_.format.transform_version;
    return table_of(*endpoint_.kind, objects, now_, TableMetadata(), options);
  }

  Endpoint endpoint_;
  Output output_;
  WallTime now_;
  const TablePrinter& printer_;
  std::string out_;
  std::string text_;  // of the object of a row
  std::string default_class_;
};

// A list of objects as they are stored. Its parts are the head, each object, and the end.
class SplicedList final : public http::LongContent {
 public:
  SplicedList(std::string head, std::shared_ptr<const Page> page, bool has_kinds)
      : head_(std::move(head)), page_(std::move(page)), has_kinds_(has_kinds) {
    for (const auto& stored : page_->objects) {
      item_bytes_ += stored->object->size_without_kind() + (has_kinds ? stored->object->stored()->metadata_at - 1 : 0);
    }
  }

  std::size_t size() const override {
    const std::size_t commas = std::max<std::size_t>(page_->objects.size(), 1) - 1;
    return head_.size() + item_bytes_ + commas + kEnd.size();
  }
  std::size_t parts() const override { return page_->objects.size() + 2; }
  void append_part(std::size_t index, std::string& out) const override {
    if (index == 0) {
      out += head_;
    } else if (index == parts() - 1) {
      out += kEnd;
    } else {
      if (index > 1) out += ',';
      page_->objects[index - 1]->object->append_to(out, has_kinds_);
    }
  }

 private:
  static constexpr std::string_view kEnd = "]}\n";

  std::string head_;
  std::shared_ptr<const Page> page_;
  bool has_kinds_;  // the items of custom kinds keep their apiVersion and kind
  std::size_t item_bytes_ = 0;
};

// Whether the JSON of a response goes to the client as it is. Otherwise somebody needs the whole text.
bool is_sent_unchanged(const RequestContext& ctx) {
  return !wants_pretty(ctx.request, ctx.url) && !wants_other_format(ctx) && !http::gets_gzip(ctx.request);
}

}  // namespace

awaitable<Result<Page>> take_page(HubPtr hub, Endpoint endpoint, std::string namespace_, ListOptions options) {
  auto snapshot = co_await take_snapshot(hub, endpoint, namespace_, options);
  if (!snapshot) co_return std::unexpected(snapshot.error());
  Page page;
  page.revision = snapshot->revision;
  auto& all = snapshot->objects;
  auto limit = static_cast<std::size_t>(snapshot->limit);
  std::size_t i = 0, ready = 0;
  bool is_full = false;
  for (; i < all.size() && !is_full; ++i) {
    if (i % kHeadersPerSlice == kHeadersPerSlice - 1) co_await yield(hub->env);
    if (i >= ready && (!all[i]->object || !all[i]->header || !is_served_as_stored(*endpoint.kind, *all[i]->header))) {
      const auto next = std::span(all).subspan(i, std::min(all.size() - i, endpoint.kind->custom ? kTreesPerSlice : 1));
      auto loaded = co_await load_as_served(hub, endpoint.kind, next);
      if (!loaded) co_return std::unexpected(loaded.error());
      ready = i + next.size();
    }
    auto object = std::move(all[i]);
    if (!options.matches(*object->header, object->object)) continue;
    page.objects.push_back(std::move(object));
    is_full = limit != 0 && page.objects.size() == limit;
  }
  if (i < all.size()) {
    auto last = std::string_view(page.objects.back()->key).substr(snapshot->prefix.size());
    page.continue_token = encode_continue(last, static_cast<std::int64_t>(page.revision));
    if (options.selects_all()) page.remaining = static_cast<std::int64_t>(all.size() - i);
  }
  co_return page;
}

awaitable<http::Response> page_response(HubPtr hub, RequestPtr ctx, Endpoint endpoint, Output output,
                                        std::shared_ptr<const Page> page) {
  ListWriter writer(endpoint, output, hub->env.clock.wall(), *page);
  if (writer.is_spliced()) {
    auto list = std::make_shared<const SplicedList>(writer.text(), page, endpoint.kind->custom != nullptr);
    if (is_sent_unchanged(*ctx)) co_return http::Response(200, "application/json", http::Body(std::move(list)));
    writer.reserve(list->size());
  }
  std::size_t slice = writer.is_spliced() ? kSplicesPerSlice : kTreesPerSlice;
  const bool takes_turns = ctx->ticket != nullptr && ctx->ticket->takes_turns();
  if (takes_turns) slice /= kTurnsPerSlice;
  for (std::size_t i = 0; i < page->objects.size(); ++i) {
    if (i % slice == slice - 1 && takes_turns) co_await ctx->ticket->wait_for_turn();
    if (i % slice == slice - 1 && !takes_turns) co_await yield(hub->env);
    const api::ObjectPtr object = for_long_work(page->objects[i]->object);
    auto add = [&] {
      writer.add(*object);
      return true;
    };
    if (writer.is_spliced() || object->weight() <= kLongWork) {
      add();
    } else {
      co_await run_aside(hub->options.worker, object->weight(), add);
    }
  }
  co_return json_response(*ctx, 200, writer.finish());
}

awaitable<http::Response> list(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto output = negotiate_output(*ctx, false);
  if (!output) co_return status_response(*ctx, output.error());
  auto options = read_list_options(*ctx, endpoint);
  if (!options) co_return status_response(*ctx, options.error());
  auto page = co_await take_page(hub, endpoint, ctx->info.namespace_, *options);
  if (!page) co_return status_response(*ctx, page.error());
  auto shared = std::make_shared<const Page>(std::move(*page));
  co_return co_await page_response(hub, ctx, endpoint, *output, shared);
}

awaitable<Result<StoredObjectPtr>> get_stored(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto asked = ctx->url.get("resourceVersion");
  auto revision = parse_revision(asked);
  if (!revision) co_return std::unexpected(revision.error());
  // "" means the latest revision, N means N or later.
  Revision wanted = asked.empty() ? hub->store.current() : *revision;
  constexpr Duration kLongestWait = std::chrono::seconds(3);
  bool is_there = co_await wait_until_applied(hub, wanted, kLongestWait);
  if (!is_there) {
    co_return failure(api::too_large_resource_version(wanted, hub->objects.revision()));
  }
  auto object = hub->objects.get(endpoint.key(ctx->info.namespace_, ctx->info.name));
  if (!object) co_return failure(api::not_found(endpoint.kind->group_resource(), ctx->info.name));
  if (is_served_as_stored(*endpoint.kind, *object->header)) co_return object;
  co_return co_await as_served(hub, endpoint.kind, object);
}

awaitable<http::Response> get(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto output = negotiate_output(*ctx, false);
  if (!output) co_return status_response(*ctx, output.error());
  auto object = co_await get_stored(hub, ctx, endpoint);
  if (!object) co_return status_response(*ctx, object.error());
  const api::ObjectPtr shown = for_long_work((*object)->object);
  const WallTime now = hub->env.clock.wall();
  auto respond = [&] { return object_response(*ctx, endpoint, *output, 200, shown, now); };
  if (output->is_plain(endpoint)) co_return respond();
  co_return co_await run_aside(hub->options.worker, shown->weight(), respond);
}

}  // namespace kubeloop::apiserver
