// Builds the simple responses: a Status, JSON (indented for clients that ask for it) and text.
#include "apiserver/request/responses.hpp"

#include "apiserver/request/negotiation.hpp"

namespace kubeloop::apiserver {
namespace {

// The position after the closing quote of the string that begins at `at`.
std::size_t end_of_string(std::string_view text, std::size_t at) {
  for (++at; at < text.size(); ++at) {
    if (text[at] == '\\') {
      ++at;
    } else if (text[at] == '"') {
      return at + 1;
    }
  }
  return at;
}

}  // namespace

std::string indent_json(std::string_view compact) {
  std::string out;
  out.reserve(compact.size() + compact.size() / 2);
  std::size_t depth = 0;
  auto new_line = [&] {
    out += '\n';
    out.append(2 * depth, ' ');
  };
  for (std::size_t i = 0; i < compact.size(); ++i) {
    char c = compact[i];
    if (c == '"') {
      auto end = end_of_string(compact, i);
      out.append(compact.substr(i, end - i));
      i = end - 1;
    } else if (c == '{' || c == '[') {
      out += c;
      if (i + 1 < compact.size() && (compact[i + 1] == '}' || compact[i + 1] == ']')) {
        out += compact[++i];
        continue;
      }
      ++depth;
      new_line();
    } else if (c == '}' || c == ']') {
      --depth;
      new_line();
      out += c;
    } else if (c == ',') {
      out += c;
      new_line();
    } else if (c == ':') {
      out += ": ";
    } else if (c != '\n' && c != ' ') {
      out += c;
    }
  }
  return out;
}

http::Response json_response(const RequestContext& ctx, int code, std::string json, std::string content_type) {
  if (wants_pretty(ctx.request, ctx.url)) json = indent_json(json);
  if (!json.ends_with('\n')) json += '\n';
  return http::Response(code, std::move(content_type), std::move(json));
}

http::Response status_response(const RequestContext& ctx, const Status& status) {
  auto text = api::status_json(status);
  // Kubernetes indents the JSON that a client gets although it asked for something else.
  const bool is_fallback = !negotiate(ctx.request.headers.get("Accept"), false);
  auto response = is_fallback ? http::Response(status.code(), "application/json", indent_json(text) + "\n")
                              : json_response(ctx, status.code(), std::move(text));
  if (status.retry_after_seconds() > 0) {
    response.headers.set("Retry-After", std::to_string(status.retry_after_seconds()));
  }
  return response;
}

http::Response text_response(int code, std::string_view text) {
  http::Response response(code, "text/plain; charset=utf-8", std::string(text));
  response.headers.set("X-Content-Type-Options", "nosniff");
  return response;
}

http::Response page_not_found() {
  return text_response(404, "404 page not found\n");
}

}  // namespace kubeloop::apiserver
