// Reads and writes HTTP on the connections of simulated processes, and makes the pages and log lines of their servers.
#include "kubelet-sim/runtime/web_server.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/http/message_encoding.hpp"
#include "libs/http/request_decoder.hpp"
#include "libs/http/response_decoder.hpp"
#include "libs/http/url.hpp"
#include "libs/os/images/image.hpp"
#include "libs/os/kernel/repeatable_run.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kKeepAlive = 65s;
constexpr Duration kUsualRequestWork = 500us;
constexpr std::size_t kMaxResponseBytes = 60 << 20;  // a client holds it whole, within kMaxMemoryBytes
constexpr const char* kWeightHeader = "Kubeloop-Stands-For";

// A busy loop is slowed down after kCpuBurst, so each of its requests stands for those that it would have sent in the
// pauses. Its container counts the pauses as busy time.
int weight_of_request(const Process& client) {
  if (client.session->credit > kTimeSlice) return 1;
  const std::int64_t paused = std::clamp<std::int64_t>(client.container().millicores(), 0, 1000) - 1000 / kBusyShare;
  return static_cast<int>(1000 / (1000 - std::max<std::int64_t>(paused, 0)));
}

std::string content_type_of(std::string_view path) {
  static constexpr std::pair<std::string_view, std::string_view> kTypes[] = {{".html", "text/html"},
                                                                             {".txt", "text/plain"},
                                                                             {".css", "text/css"},
                                                                             {".json", "application/json"},
                                                                             {".js", "application/javascript"}};
  const auto* known = std::ranges::find_if(kTypes, [&](const auto& one) { return path.ends_with(one.first); });
  return std::string(known == std::end(kTypes) ? "application/octet-stream" : known->second);
}

void send_response(Process& process, Connection& connection, http::Response response, bool has_body) {
  const std::string body = response.text();
  response.body = http::Body();
  // A real server sends a file from the page cache, which does not count as its own memory.
  Allocation cache(process.container().kernel.memory);
  if (!cache.resize(body.size())) process.run_out_of_memory();
  std::string head;
  http::append_response_head(head, response.code, response.headers);
  http::append_field(head, "Date", format_date(process.stamp(), "%a, %d %b %Y %T GMT"));
  http::append_field(head, "Content-Length", std::to_string(body.size()));
  process.write(*connection.out, head + "\r\n");
  if (has_body) process.write(*connection.out, body);
}

// Scripts often end the lines of a head with "\n" alone, which real clients and servers accept.
std::optional<std::string> read_http_piece(Process& process, Connection& connection, bool is_head, Instant deadline) {
  if (!is_head) return process.read(*connection.in, kPipeBytes, deadline);
  auto line = process.read_line(*connection.in, deadline);
  if (line && line->ends_with('\n') && !line->ends_with("\r\n")) line->insert(line->size() - 1, "\r");
  return line;
}

void answer_requests(Process& process, Connection& connection, const WebHandler& handler) {
  http::RequestDecoder decoder{http::DecoderLimits()};
  std::string bytes;
  if (process
          .guess) {  // an unknown server may speak another protocol, whose client must not wait for the end of a line
    bytes = process.read(*connection.in, 1, process.now() + kKeepAlive).value_or("");
    if (bytes.empty()) return;
    if (bytes[0] < 'A' || bytes[0] > 'Z') return send_response(process, connection, error_page(400), true);
  }
  for (bool is_open = true; is_open;) {
    while (!decoder.is_done()) {
      const auto piece = read_http_piece(process, connection, !decoder.is_header_done(), process.now() + kKeepAlive);
      if (!piece || piece->empty()) return;
      bytes += *piece;
      bytes.erase(0, decoder.feed(bytes));
      if (int code = decoder.failure_code()) return send_response(process, connection, error_page(code), true);
    }
    is_open = decoder.keeps_alive();
    http::Request request = decoder.take();
    const int weight = std::clamp(leading_number<int>(request.headers.get(kWeightHeader)), 1, kBusyShare);
    request.headers.erase(kWeightHeader);
    const auto url = http::parse_url(request.target);
    std::string path;
    for (const auto& segment : url.segments) path += "/" + segment;
    path = absolute_path("/", path);
    if (url.path.ends_with('/') && path != "/") path += '/';
    process.work(kForkCost);
    process.container().pretend_work(kUsualRequestWork * weight);
    const WebRequest web{process, connection, request, path};
    send_response(process, connection, handler(web), request.method != "HEAD");
    if (!web.is_answer_stateless) note_unrepeatable();
  }
}

// The names of dates in ServerTexts, and their formats.
constexpr std::pair<std::string_view, const char*> kDateFormats[] = {{"{date}", "%Y/%m/%d %T"},
                                                                     {"{log-date}", "%d/%b/%Y:%T +0000"}};

}  // namespace

std::expected<http::Response, std::string> exchange_http(Process& process, Connection& connection,
                                                         http::Request request, std::string_view host,
                                                         Instant deadline) {
  std::string bytes;
  http::append_request_head(bytes, request, host);
  if (const int weight = weight_of_request(process); weight > 1)
    http::append_field(bytes, kWeightHeader, std::to_string(weight));
  if (!request.body.empty()) http::append_field(bytes, "Content-Length", std::to_string(request.body.size()));
  process.write(*connection.out, bytes + "Connection: close\r\n\r\n" + request.body);
  http::ResponseDecoder decoder(request.method == "HEAD", 0);
  std::size_t received = 0;
  for (bytes.clear(); !decoder.is_done() && !decoder.is_failed(); bytes.erase(0, decoder.feed(bytes))) {
    const auto piece = read_http_piece(process, connection, !decoder.is_header_done(), deadline);
    if (!piece) return std::unexpected("timeout");
    if (piece->empty()) {
      if (received == 0) return std::unexpected("EOF");
      decoder.feed_end();
      break;
    }
    received += piece->size();
    if (received > kMaxResponseBytes) {
      if (const auto errors = process.streams[2])
        process.write(*errors, fmt::format("kubeloop: simulated clients read a response of at most {} MiB\n",
                                           kMaxResponseBytes >> 20));
      return std::unexpected("EOF");
    }
    process.hold(received);
    bytes += *piece;
  }
  if (!decoder.is_done()) return std::unexpected(std::string(decoder.failure()));
  http::Response response = decoder.take_head();
  response.body = http::Body(decoder.take_body());
  return response;
}

std::function<void(Connection)> serve_http(Process& server, WebHandler handler) {
  return serve_each(server, [handler = std::move(handler)](Process& process, Connection& connection) {
    answer_requests(process, connection, handler);
  });
}

http::Response error_page(int code) {
  std::string line;
  http::append_response_head(line, code, http::Headers());
  const auto title = line.substr(line.find(' ') + 1, line.find('\r') - line.find(' ') - 1);
  return http::Response(
      code, "text/html",
      fmt::format("<html>\n<head><title>{0}</title></head>\n<body>\n<center><h1>{0}</h1></center>\n</body>\n</html>\n",
                  title));
}

http::Response file_response(Process& process, const std::string& given, const Words& index, bool lists_folders) {
  const std::string path = absolute_path("/", given);
  const auto file = process.files->find(path);
  if (!file) doubt_absence(process, path);
  if (!file) return error_page(404);
  if (file->kind == File::Kind::kRegular) return http::Response(200, content_type_of(path), file->text());
  for (const auto& name : index) {
    if (file->entries().contains(name)) return file_response(process, path + "/" + name, {});
  }
  doubt_absence(process, path + "/index.html");
  if (!lists_folders) return error_page(403);
  std::string page = "<html>\n<body>\n<h1>Directory listing</h1>\n<ul>\n";
  for (const auto& [name, entry] : file->entries()) {
    page += fmt::format("<li><a href=\"{0}{1}\">{0}{1}</a></li>\n", name, entry->is_folder() ? "/" : "");
  }
  return http::Response(200, "text/html", page + "</ul>\n</body>\n</html>\n");
}

http::Response Site::operator()(const WebRequest& web) const {
  if (work > Duration(0) && !web.request.headers.get("User-Agent").starts_with("kube-probe")) {
    const std::int64_t limit = web.process.container().cpu.most;
    web.process.sleep(limit > 0 && limit < 1000 ? work * 1000 / limit : work);
    web.process.container().pretend_work(work);
  }
  web.is_answer_stateless = sick_from == Instant::max();
  http::Response response = error_page(web.process.now() >= sick_from ? 500 : 404);
  if (response.code == 404 && !root.empty()) {
    response = file_response(web.process, root + web.path, {"index.html"}, lists_folders);
  } else if (response.code == 404 && std::ranges::any_of(paths, [&](auto one) {
               return one == web.path || (one.ends_with('*') && web.path.starts_with(one.substr(0, one.size() - 1)));
             })) {
    response = http::Response(200, "text/plain; charset=utf-8",
                              replace_all(request_text(texts.page, web, response), "{text}", text));
  }
  if (const auto log = web.process.streams[1]) write_access_line(*log, texts.access_line, web, response);
  return response;
}

std::string server_text(std::string_view pattern, const Process& process, std::int64_t port) {
  const Container& container = process.container();
  const std::string tag = image_tag(container.image_name);
  const std::pair<std::string_view, std::string> values[] = {
      {"{host}", container.network->hostname}, {"{ip}", container.network->address},
      {"{port}", std::to_string(port)},        {"{image}", container.image_name},
      {"{tag}", tag.substr(0, tag.find('-'))}};
  std::string text(pattern);
  for (const auto& [name, value] : values) text = replace_all(std::move(text), name, value);
  for (const auto& [name, format] : kDateFormats) {
    if (pattern.contains(name)) text = replace_all(std::move(text), name, format_date(process.wall(), format));
  }
  return text;
}

std::string request_text(std::string_view pattern, const WebRequest& web, const http::Response& response) {
  const http::Request& request = web.request;
  std::string head = fmt::format("{} {} HTTP/1.1\n", request.method, request.target);
  for (const auto& [name, value] : request.headers.fields()) head += fmt::format("{}: {}\n", name, value);
  const auto agent = request.headers.get("User-Agent");
  const std::pair<std::string_view, std::string> values[] = {
      {"{client}", web.connection.peer},
      {"{code}", std::to_string(response.code)},
      {"{bytes}", std::to_string(response.text().size())},
      {"{method}", request.method},
      {"{agent}", std::string(agent.empty() ? "-" : agent)},
      {"{path}", request.target},
      {"{request}", head}};
  std::string text = server_text(pattern, web.process, web.connection.port);
  for (const auto& [name, value] : values) {
    if (pattern.contains(name)) text = replace_all(std::move(text), name, value);
  }
  return text;
}

void write_access_line(Stream& log, std::string_view pattern, const WebRequest& web, const http::Response& response) {
  if (pattern.empty()) return;
  const auto* date = std::ranges::find_if(kDateFormats, [&](const auto& one) { return pattern.contains(one.first); });
  const bool has_date = date != std::end(kDateFormats);
  const std::size_t at = has_date ? pattern.find(date->first) : pattern.size();
  auto text_at = [before = request_text(pattern.substr(0, at), web, response),
                  format = std::string(has_date ? date->second : ""),
                  after = has_date ? request_text(pattern.substr(at + date->first.size()), web, response) : ""](
                     WallTime time) { return before + format_date(time, format) + after; };
  web.process.write(log, text_at(web.process.stamp()));
  log.repeat_line(std::move(text_at), web.process.container().kernel.clock);
}

}  // namespace kubeloop::kubelet_sim
