// Serves a page, prints its URL, and opens it in the user's browser.
#include "features/web/commands/ui.hpp"

#include <unistd.h>

#include <boost/asio/this_coro.hpp>
#include <cstdio>
#include <cstdlib>

#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/credentials.hpp"
#include "features/web/report/html.hpp"
#include "features/web/ui/live_cluster.hpp"
#include "features/web/ui/page_server.hpp"
#include "kubeloop/cluster_choice.hpp"
#include "kubeloop/command_features.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/results/confidential_values.hpp"
#include "kubeloop/results/standard_streams.hpp"

namespace kubeloop::cli {
namespace {

// Only for a person at a desktop. If it fails, they have the URL.
void open_in_browser(const std::string& url) {
  const bool has_desktop = std::getenv("DISPLAY") || std::getenv("WAYLAND_DISPLAY");
  if (!has_desktop || isatty(STDOUT_FILENO) != 1) return;
  // In the background of a shell that ends at once, so that the browser outlives us.
  simulator::DaemonStart start{.argv = {"/bin/sh", "-c", R"(xdg-open "$0" &)", url}, .log_path = "/dev/null"};
  [[maybe_unused]] const auto started = simulator::spawn_daemon(start);
}

// `tasks` run meanwhile, and are stopped at the end.
awaitable<int> serve_until_interrupted(const Env& env, asio::io_context& context, PageOptions options,
                                       http::Handler handler, TaskGroup& tasks) {
  Terminal terminal;
  const char* address = options.listens_everywhere ? "0.0.0.0" : "127.0.0.1";
  auto page = simulator::serve_page(env, context, address, options.port, std::move(handler));
  int code = page ? 0 : terminal.fail(page.error());
  if (page && !options.follows_run) {
    print_text(page->url + "\n");
    if (const auto printed = check_stdout(); !printed) code = terminal.fail(printed.error());
  }
  try {
    if (code == 0) {
      terminal.line(options.follows_run ? "Watch the run at " + page->url + "; its recording follows when it has ended."
                                        : "Open this in a browser on this machine. Ctrl-C stops the web UI.");
      if (options.listens_everywhere)
        terminal.line("warning: it listens on all interfaces, without TLS. Keep its port off public networks.");
      if (!options.opens_nothing) open_in_browser(page->ticket_url);
      co_await tasks.until_stopped();
    }
  } catch (const boost::system::system_error& error) {
    if (error.code() != asio::error::operation_aborted) code = terminal.fail(Status(500, "", error.what()));
  } catch (const std::runtime_error& error) {
    code = terminal.fail(Status(500, "", error.what()));
  }
  co_await asio::this_coro::reset_cancellation_state(asio::disable_cancellation());
  if (page) co_await page->server->stop();
  co_await tasks.stop_and_join();
  co_return code;
}

struct LiveRoutes {
  const Env& env;
  asio::io_context& context;
  std::string name;
  std::string about;                // JSON
  simulator::LiveCluster* cluster;  // null in an exam
};

awaitable<http::Response> route_live_page(const LiveRoutes& routes, http::Request request) {
  const http::Url url = http::parse_url(request.target);
  if (request.method == "GET" && url.path == "/") co_return simulator::html_answer(simulator::live_page(routes.name));
  if (request.method == "GET" && url.path == "/about") co_return simulator::json_answer(routes.about);
  if (const auto& labs = command_features().labs; labs && url.path.starts_with("/lab"))
    co_return co_await labs->serve_panel(routes.env, routes.context, routes.name, std::move(request));
  if (!routes.cluster) co_return simulator::no_such_page();
  co_return co_await routes.cluster->serve(std::move(request));
}

awaitable<http::Response> route_recording(const std::string& page, http::Request request) {
  const bool is_page = request.method == "GET" && http::parse_url(request.target).path == "/";
  co_return is_page ? simulator::html_answer(page) : simulator::no_such_page();
}

awaitable<int> serve_live_page(const Env& env, asio::io_context& context, UiCommand command) {
  const bool is_context = command.name.starts_with(simulator::kByContext);
  const auto record = is_context ? simulator::ClusterRecord() : simulator::read_cluster(command.name);
  if (!record) co_return Terminal().fail(record.error());
  const bool is_lab = is_lab_cluster(command.name), is_exam = is_exam_cluster(command.name);
  // In a lab, a button could do the learner's work.
  simulator::LiveCluster cluster(env, context, *simulator::directory_of_server(command.name),
                                 !is_lab && !is_context && !command.page.follows_run);
  const nlohmann::json about = {{"name", command.name},
                                {"store", record->store == "sqlite" ? "SQLite" : record->store},
                                {"daemons", simulator::daemon_names(*record)},
                                {"lab", is_lab},
                                {"exam", is_exam}};
  const LiveRoutes routes{env, context, command.name, about.dump(), is_exam ? nullptr : &cluster};
  TaskGroup tasks(env, TaskGroup::OnException::kEnd);
  if (!is_exam) cluster.start(tasks);
  const http::Handler handler = [&routes](http::Request request) {
    return route_live_page(routes, std::move(request));
  };
  co_return co_await serve_until_interrupted(env, context, command.page, handler, tasks);
}

awaitable<int> serve_recorded_page(const Env& env, asio::io_context& context, const std::string& page,
                                   PageOptions options) {
  TaskGroup nothing(env);
  const http::Handler handler = [&page](http::Request request) { return route_recording(page, std::move(request)); };
  co_return co_await serve_until_interrupted(env, context, options, handler, nothing);
}

}  // namespace

void add_page_options(CommandLine& command, PageOptions& options) {
  command.add("--port", options.port, "port of the web UI on 127.0.0.1 (default: a free one)")
      .in_range(1, 65535)
      .named("PORT");
  command.add("--no-browser", options.opens_nothing, "print the URL, but do not open a browser");
  command.add("--all-interfaces", options.listens_everywhere, "listen on 0.0.0.0, for a container's published port");
}

void define_ui(CommandLine& line, UiCommand& command) {
  auto ui = line.add_command("ui", "watch a running cluster or lab in the web UI, step by step");
  ui.set_examples("kubeloop up && kubeloop ui\nkubeloop ui --name two --port 8080 --no-browser");
  add_server_options(ui, command.name);
  add_page_options(ui, command.page);
}

int run_ui(const UiCommand& command) {
  return run_real([&](const Env& env, asio::io_context& context) { return serve_live_page(env, context, command); });
}

awaitable<void> serve_running_scenario(const Env& env, asio::io_context& context, PageOptions options,
                                       std::string name) {
  UiCommand command{std::move(name), options};
  command.page.follows_run = true;
  co_await serve_live_page(env, context, std::move(command));
}

int serve_recording(const std::string& page, const PageOptions& options) {
  const std::string shown = without_confidential_values(page, Syntax::kMarkup);
  return run_real(
      [&](const Env& env, asio::io_context& context) { return serve_recorded_page(env, context, shown, options); });
}

}  // namespace kubeloop::cli
