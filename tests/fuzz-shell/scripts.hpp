// Makes the scripts of the shell's fuzzer: from a grammar, or by changing the scripts of the tests.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "libs/base/rng.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

// "@X" is replaced by one of the choices of rule X, which "§" separates. The first choice needs no further rule.
// "@@" is the sign itself. Rules with small letters are the syntax of bash.
inline const std::map<char, std::string_view> kScriptGrammar = {
    {'S',
     "echo a§@C§@C§@C§@C§@S; @S§@S\n@S§@S | @S§@C | @C§@S && @S§@S || @S§@S & @S§(@S)§{ @S; } @R§! @S§if @S; then @S; "
     "else @S; fi§while :; do @S; done§while read x; do @S; done§for x in @W @W; do @S; done§case @W in @W) @S;; *) "
     "@S;; esac§f() { local x; @S; }; f @W§f§x=@W§x=$x$x@W§IFS=@W§trap '@S' @G§eval '@S'§sh -c '@S'§cat "
     "<<E\n@W\nE\n:§exec @R§kill -@G @N§[[ @W =~ '@X' ]]§timeout 1 @C§exec @C§chroot @F @C"},
    {'C',
     "ls§@P @W§@P @F§@P @O @F§@P @O @N @F§@P @O @W @W§@P @O @O @F @F§@C @R§yes @W§seq @N @N§sleep @N§grep @O -E '@X' "
     "@F§sed -E '@D' @F§awk '{@A}' @F§awk 'BEGIN {@A}'§echo 'scale=@N; @E' | bc§find @F @I @I§tar c@Zf - @F | tar x@Zf "
     "- -C @F§ln -sf @F @F§cp -r @F @F§dd if=@F of=@F bs=@N seek=@N§printf '%@N.*f%*s' @W @W @W§date -d '@N days' "
     "+@W§[ @W @O @W ]§perl -e 'print bpi(@N)'§httpd -p 80§wget -O- localhost/@F§nc -l -p 80§nc localhost 80"},
    {'P',
     "cat§head§tail§tee§wc§tac§rev§nl§cut§tr§paste§fold§sort§uniq§shuf§grep§sed§awk§echo§printf§seq§basename§dirname§ba"
     "se64§md5sum§test§expr§ls§touch§rm§rmdir§mkdir§mkfifo§cp§mv§ln§chmod§chown§mktemp§readlink§stat§find§truncate§gzip"
     "§od§xxd§envsubst§du§df§mount§bc§free§top§watch§tar§cmp§diff§date§hostname§id§pkill§which§sh§env§tini§xargs§ps§kil"
     "l§curl§wget§nc§nslookup§ping§nginx§stress§python§cd§set§unset§shift§read§wait§export§getopts§umask§break§return§e"
     "xit§command§.§let"},
    {'O', "-n§-a§-c§-d§-e§-f§-i§-k§-l§-m§-o§-p§-r§-s§-t§-v§-w§-x§-A§-F§-I§-L§-R§-rf§--§--=§-§-nt"},
    {'W',
     "a§''§@N§@F§@O§$x§\"$x\"§$*§$!§$RANDOM§@W@W§$(@S)§`@C`§$((@E))§${x:-@W}§${x##@W}§${x%@W}§${x//@W/"
     "@W}§${x:@N:@N}§${#x}§{1..@N}§{a,b}§*§[a-§\\(§\\)§%s§'\\0'§\xff"},
    {'F',
     "f§f§f§g§d§d/f§.§..§/§*§/*/*§-§/dev/zero§/dev/urandom§/dev/stdin§/etc/passwd§/proc/1/root§/proc/1/fd/1§/proc/self/"
     "cmdline§/proc§/v§/r§@F/@F"},
    {'R', "2>&1§>@F§>>@F§<@F§3<>@F§>&-§<&-§>&0§<&1"},
    {'N', "1§0§2§7§8§-1§+3§0.1§100§70000§1M§1G§2147483648§9223372036854775807§-9223372036854775808§1e308§nan"},
    {'G', "TERM§EXIT§INT§USR1§PIPE§KILL"},
    {'T',
     "a§ §\n§;§;;§&§|§(§)§((§))§$§${§{ §}§[[ § ]]§'§\"§`§\\§<§>§<<§=§#§! §if §for §case § in §do §done§esac§function "
     "§[§]§=(§+=§<(§>(§|&§;&§ =~ §@(§${!§${a[§local §time §{a}"},
    {'Z', "§z§v"},
    {'E', "x§@N§@N§@E+@E§@E*@E§@E/@E§@E%@E§@E^@E§@E**@E§-@E§(@E)§x=@E§x++§@E<@E§@E?@E:@E§sqrt(@E)§a(@E)"},
    {'X', "a§.§1§@X@X§@X@X§@X*§@X+§@X|@X§(@X)§(@X)\\1§@X{@N}§@X{2,9}§[^a]§^§$§\\b§()"},
    {'D', "p§s/@X/&\\1&/g§/@X/{@D}§@D;@D§:a;@D;ba§N§D§G§H§x§$!@D§@N,@N@D§y/a/b/§a b"},
    {'A',
     "print§@A;@A§while (1) {@A}§for (k in a) {@A}§x = x x 1§a[i++] = x§$(@E) = x§print @E > \"@F\"§gsub(/@X/, "
     "\"&&\")§split(x, a, \"@X\")§printf \"%c%*d\", @E, @E§print substr($0, @E, @E)§exit @E§delete a"},
    {'s',
     "a=(1 2)§@c§@c§@c§@c§@s; @s§@s\n@s§@S§@s |& @s§@s & @s§(@s)§@v=(@w @w [@k]=@w)§@v+=(@w @w)§@v[@k]=@w§@v[@k]+=@w§"
     "@v=@w§[[ @t ]]§[[ @t ]] && @s§((@e))§for ((@e; @e; @e)); do @s; done§for ((;;)); do @s; done§for @v in @w; do "
     "@s; "
     "done§case @w in @p) @s;& @p) @s;;& *) @s;; esac§f() { local @o @v=@w; @s; }; f @w§f§trap '@s' @g§eval '@s'§"
     "time @s§@s < <(@s)§@s > >(@s)§exec {x}<>@F§@s 200>@F§@s <>/dev/tcp/localhost/@N§export -f f; bash -c f"},
    {'c',
     "echo @w§echo @w @w§declare @o @v§declare @o @o @v=@w§declare @o @v=(@w [@k]=@w)§declare -n @v='@l'§declare -p§"
     "readonly @v§export @v=@w§unset '@l'§unset @o @v§read @o @w @v <<< @w§read -a @v <@F§read -d @w -n @N '@l' <@F§"
     "mapfile @O @N @v <@F§mapfile -t @v < <(@s)§printf -v '@l' '%q%(%s)T' @w @N§shopt -s @h§set -@y§pushd @F§popd§"
     "builtin @c§caller @N§compgen -G @w§type @O f§let '@e'§set -- @w @w§source <(echo '@s') @w§wait $!§@P <(@s) "
     ">(@s)"},
    {'w',
     "a§@W§@w@w§\"@w\"§${@l}§\"${@v[@@]}\"§${#@l}§${!@l}§${!@v@@}§${@l:@e:@e}§${@l: -@N}§${@l:-@w}§${@l:=@w}§${@l+@w}§"
     "${@l/#@p/@w}§${@l/%@p/&}§${@l//@p/@w}§${@l##@p}§${@l^^@p}§${@l@@Q}§${@l@@A}§${@@:@N}§$((@e))§$(@s)§$(<@F)§"
     "{@N..@N..@N}§{a..z}§{@w,@w}§@p§**"},
    {'v', "a§a§a§b§x§IFS§BASH_REMATCH§PIPESTATUS§FUNCNAME§SECONDS"},
    {'l', "a§@v§@v[@k]§@v[@k]§@v[@@]§@v[*]"},
    {'k', "0§@N§@e§@w§k"},
    {'e', "1§@E§@l§@l++§--@l§@l=@e§@l+=@e§@e,@e§@e<@e§@e?@e:@e§${#@v[@@]}"},
    {'t', "a§@w§@w == @p§@w =~ @X§@w < @w§@e -lt @e§-v @l§@O @F§! @t§( @t )§@t && @t§@t || @t"},
    {'p', "a§*§?§[a-z]§@p@p§@@(@p|@p)§+(@p)§*(@p|)§!(@p)§?(@p)"},
    {'o', "-a§-A§-i§-n§-r§-x§-g§-l§-p§-f§-F§+n§+x"},
    {'g', "ERR§ERR§RETURN§@G"},
    {'h', "extglob§nullglob§nocasematch§lastpipe§globstar§failglob§inherit_errexit"},
    {'y', "e§u§E§x§a"},
    {'I', "-print§-delete§-name @W§-size @N§-mmin @N§! @I§@I -o @I§-exec @C {} \\;§-exec @P {} +"}};

inline std::vector<std::string_view> parts_between(std::string_view text, std::string_view separator) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size(); at += parts.back().size() + separator.size())
    parts.push_back(text.substr(at, text.find(separator, at) - at));
  return parts;
}

struct ScriptMaker {
  std::string derive(char rule, int depth = 7) {
    const auto choices = parts_between(kScriptGrammar.at(rule), "§");
    const auto choice = choices[depth > 0 ? rng.below(choices.size()) : 0];
    std::string text;
    for (std::size_t i = 0; i < choice.size(); ++i) {
      const bool is_rule = choice[i] == '@' && choice[++i] != '@';
      text += is_rule ? derive(choice[i], depth - 1) : std::string(1, choice[i]);
    }
    return text;
  }

  void mutate(std::string& text) {
    constexpr std::string_view kSigns = "'\"`\\$(){}[]<>|&;*%#=-/ \n";
    const std::size_t at = rng.below(text.size() + 1), length = 1 + rng.below(8), word = text.rfind(' ', at) + 1;
    const std::string part = text.substr(at, length);
    switch (rng.below(7)) {
      case 0:
        text.erase(at, length);
        break;
      case 1:
        text.insert(at, rng.word(1, kSigns));
        break;
      case 2:
        for (auto count = 1 << rng.below(12); count > 0; --count) text.insert(at, part);
        break;
      case 3:
        text.insert(word, derive('O') + " ");
        break;
      default:
        text.replace(word, text.find_first_of(" ;", word) - word, derive((is_bash ? "wNlcs" : "WNFPS")[rng.below(5)]));
    }
  }

  // Tokens in any order, for the parser.
  std::string nonsense() {
    static const auto kTokens = parts_between(kScriptGrammar.at('T'), "§");
    std::string text;
    for (auto count = rng.below(12); count > 0; --count) text += kTokens[rng.below(kTokens.size())];
    return text;
  }

  std::string script() {
    const bool is_example = rng.below(3) == 0;
    std::string text = is_example ? std::string(examples[rng.below(examples.size())]) : "";
    for (int i = 0; i < 4 && !is_example; ++i) text += derive(is_bash ? 's' : 'S') + "\n";
    for (auto count = rng.below(is_example ? 5 : 2); count > 0; --count) mutate(text);
    return text;
  }

  Rng& rng;
  const std::vector<std::string_view>& examples;
  bool is_bash = false;
};

}  // namespace kubeloop::kubelet_sim
