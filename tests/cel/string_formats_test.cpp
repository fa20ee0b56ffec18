// OpenAPI's formats of strings, and the wrapper of RE2.
#include "libs/cel/string_formats.hpp"

#include <doctest/doctest.h>

#include <vector>

#include "libs/cel/pattern.hpp"

namespace kubeloop::cel {

TEST_CASE("each format takes its texts and no others") {
  struct Row {
    std::string_view format;
    std::vector<std::string_view> valid;
    std::vector<std::string_view> invalid;
  };
  const Row rows[] = {
      {"bsonobjectid", {"507f1f77bcf86cd799439011"}, {"507f1f77bcf86cd79943901", "507f1f77bcf86cd79943901g"}},
      {"uri", {"https://a.b/c?d", "/a", "mailto:a@b", "*"}, {"", "a.b", "http://a b/", "http://a:b/", "/%zz"}},
      {"email",
       {"a@b", "a.b+c@d.e", "Ann B. <a@b>", "\"a b\"@c", "a@b (Ann)", "é@ü", "team: a@b;"},
       {"", "a", "a@", "@b", "a..b@c", "a@b c@d", "a@b, c@d", "Ann <a@b"}},
      {"hostname", {"a", "a-b", "example.com", "ab.c-d.org", "bücher.de"}, {"", "-a", "ab-c", "a_b.com", "ab.c"}},
      {"ipv4", {"192.0.2.1", "010.0.0.1", "::ffff:1.2.3.4"}, {"", "1.2.3", "1.2.3.256", "::1"}},
      {"ipv6", {"::", "2001:db8::1", "::ffff:1.2.3.4"}, {"1.2.3.4", "1::2::3", "fe80::1%eth0", "1:2:3:4:5:6:7"}},
      {"cidr", {"10.0.0.1/8", "010.0.0.0/08", "::/0"}, {"10.0.0.0", "10.0.0.0/33", "10.0.0.0/-1"}},
      {"mac",
       {"01:02:03:04:05:06", "01-02-03-04-05-06-07-08", "0102.0304.0506"},
       {"01:02:03:04:05", "01:02-03:04:05:06"}},
      {"uuid", {"a8098c1a-f86e-11da-bd1a-00112444be1e", "A8098C1AF86E11DABD1A00112444BE1E"}, {"", "a8098c1a-f86e"}},
      {"uuid3", {"bcd02e22-68f0-3046-7512-327cca9def8f"}, {"bcd02e22-68f0-4046-a512-327cca9def8f"}},
      {"uuid4", {"025b0d74-00a2-4048-bf57-227c5111bb34"}, {"025b0d74-00a2-4048-7f57-227c5111bb34"}},
      {"uuid5", {"886313e1-3b8a-5372-9b90-0c9aee199e5d"}, {"886313e1-3b8a-4372-9b90-0c9aee199e5d"}},
      {"isbn", {"0321751043", "080442957X", "978-0321751041"}, {"0321751044", "978-0321751042"}},
      {"creditcard", {"4111-1111-1111-1111"}, {"4111-1111-1111-1112", "9999-9999-9999-9995"}},
      {"ssn", {"111-11-1111", "111 11 1111"}, {"111111111"}},
      {"hexcolor", {"#FFF", "a0b1c2"}, {"#ffff"}},
      {"rgbcolor", {"rgb(0, 128,255)"}, {"rgb(256,0,0)", "rgb(01,0,0)"}},
      {"byte", {"YQ==", "+/+/"}, {"", "YQ", "Y===", "-_-_"}},
      {"date", {"2024-02-29"}, {"2023-02-29", "2024-2-29", "2024-02-29T00:00:00Z"}},
      {"date-time", {"2024-02-29T23:59:59Z", "2024-02-29t00:00:00.5+01:00"}, {"2024-02-29T24:00:00Z", "2024-02-29"}},
      {"duration", {"1h30m", "0", "3 days", "P1D"}, {"", "1", "1 year"}},
      {"k8s-short-name", {"a-b"}, {"a.b", "A"}},
      {"k8s-long-name", {"a.b"}, {"a..b"}},
  };
  for (const Row& row : rows) {
    const FormatCheck check = find_string_format(row.format);
    REQUIRE((check != nullptr));
    for (const auto text : row.valid) CHECK_MESSAGE(check(text), row.format, " ", text);
    for (const auto text : row.invalid) CHECK_MESSAGE(!check(text), row.format, " ", text);
  }
  CHECK((find_string_format("int32") == nullptr));
}

TEST_CASE("dates, durations and bytes are parsed, or get Go's error") {
  CHECK(parse_date("1970-01-02")->seconds == 86400);
  CHECK(parse_date("1970-13-02").error() == R"(parsing time "1970-13-02": month out of range)");
  CHECK(parse_date("x").error() == R"(parsing time "x" as "2006-01-02": cannot parse "x" as "2006")");
  CHECK(parse_date_time("1970-01-01T01:00:00.25+01:00")->seconds == 0);
  CHECK(parse_date_time("1970-01-01T00:00:01.25")->nanos == 250'000'000);
  CHECK(parse_format_duration("1w 2 Days").value() == 9 * 86'400'000'000'000);
  CHECK(parse_format_duration("-9223372036854775808ns").value() == INT64_MIN);
  CHECK(parse_format_duration("soon").error() == "unable to parse soon as duration");
  CHECK(parse_format_bytes("aGk=").value() == "hi");
  CHECK(parse_format_bytes("aG+=").error() == "illegal base64 data at input byte 2");
}

TEST_CASE("patterns are searched, and their errors are Go's") {
  CHECK(Pattern::compile("(?<digits>\\d+)")->find("a12b345", 3) == "345");
  CHECK(Pattern::compile("^.$")->is_found_in("é"));
  CHECK(!Pattern::compile("^.$", Pattern::Encoding::kBytes)->is_found_in("é"));
  CHECK(Pattern::compile("(a").error() == "error parsing regexp: missing closing ): `(a`");
  CHECK(Pattern::compile("a)").error() == "error parsing regexp: unexpected ): `a)`");
  CHECK(Pattern::compile("\\y").error() == "error parsing regexp: invalid escape sequence: `\\y`");
}

}  // namespace kubeloop::cel
