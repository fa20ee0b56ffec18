"""The command lines with which options_test.py compares the options of file and text commands."""

# Each line runs in a new copy of these files. `state` shows what it has changed.
PRELUDE = r"""export LC_ALL=C TZ=UTC; umask 022; top=$(mktemp -d); export TMPDIR=$top; mkdir -p $top/t/d/e; cd $top/t
printf 'a 10:x\nA 10:x\nb 10:x\nb 10:x\n\n\n 2K\tab\001\n10\n9:a.\na\n' > f; echo b > g; echo 1d > .s
cp f d/e/h; echo a > d/i; chmod 666 d/i; ln -s f l; ln -s d k
touch -d @100 f d/i d/e/h; touch -d @200 g; touch -d @300 .s
fresh() { cd "${top:?}" || exit; rm -rf w; cp -a t w; cd w; }
state() { find . -printf '%p %M\n' | sort; find . -type f | sort | xargs cat | md5sum; }
old() { find . -type f ! -newermt 2001-01-01 | sort; }
owners() { find . -uid 7 -o -gid 7 | sort; }
"""

# By program: a command line with % for the option, and the options that it is for, by their first spelling and with
# their value after "=". The first line is also for all other options that need no value, or have a list of them.
CASES = {
    "awk": [("awk % '{print $1 v}' f", "-F=: -v=v=1"), ("echo '{print $2}' > p; awk % f", "-f=p")],
    "base64": [("echo YWJjZGVm | base64 %", "-w=4")],
    "basename": [("basename % d/a.c b.c", "-s=.c")],
    "cat": [("cat % f", "")],
    "chmod": [("chmod % go-r d .s | sort; chmod % 644 g; chmod % 1 no 2>&1 >n | wc -l; rm n; state", ""),
              ("chmod % g; state", "--reference=d")],
    "chown": [("chown % 7:7 k | sort; chown % root g; chown % 7 no 2>&1 >n | wc -l; owners", ""),
              ("chown % 7 d; owners", "-R"), ("ln -s ../g d/m; chown -R % 7 k; owners", "-H -L -P"),
              ("chown 7 f; chown % g; owners", "--reference=f")],
    "cmp": [("cmp % f g", "")],
    "cp": [("cp % f g; cp % d n; cp % l m; cp % d/i j; state; old", "--preserve=mode"),
           ("cp -a % d n; state; old", "--no-preserve=mode"), ("cp % f g; state", "-t=d"),
           ("cp -r % k n; state", "-L -H"), ("cp -r % d/e k; cp -r % d/e d/n/; state", "--parents"),
           ("mkdir n; cp -r % d n; state", "-T"), ("cp % g l; state", "--remove-destination")],
    "cut": [("cut -d: -f1,2 % f", "--output-delimiter=+"), ("cut % f", "-f=2 -c=2-3 -b=1"), ("cut -f2 % f", "-d=:")],
    "date": [("date -d @100000 %", "--rfc-3339=seconds -I=seconds"), ("date % +%Y", "-d=@5 -r=g")],
    "diff": [("uniq f > u; sed '3s/b/B/;2s/ /  /;5d;7s/a/a /' u > n; touch -r f u n; diff % u n; diff % f l",
              "-u=1 -U=0"),
             ("cp -a d n; cp -p g n/e/h; cp -p g n/j; diff % d n", "-r -N"), ("(echo; cat g) | diff % g -", "-B")],
    "du": [("du % d | sort | sed 's/^[0-9][0-9][0-9][0-9]\\t/N\\t/'", "-d=0"), ("du % f", "-b")],
    "fallocate": [("fallocate % n; fallocate % f; state", "-l=3")],
    "fold": [("fold % f", "-w=3"), ("fold -w3 % f", "-b")],
    "grep": [("grep % 'a\\|b.' f g; grep % a. f; grep % K g no 2>&1 | wc -l", "-m=1"),
             ("grep % K f l", "-A=1 -B=1 -C=1"), ("grep % f", "-e=b -f=g"),
             ("grep -A1 % 10 f l", "--no-group-separator"),
             ("grep -r % a d | sort", "--include=h --exclude=h --exclude-dir=e"), ("grep % -l a . | sort", "-r -R"),
             ("printf 'a\\0' > n; grep % -l a n f", "-I")],
    "gzip": [("gzip % g | gunzip; gunzip -c g.gz; ls", ""), ("gzip g; gzip % g.gz; ls; gzip % < f > n", "-d -t"),
             ("echo > g.gz; gzip % g; ls", "-f")],
    "head": [("head % f g; head % g", "-n=2 -c=3")],
    "hexdump": [("(cat f; head -c 50 /dev/zero) | hexdump %", "-n=3")],
    "install": [("install % f n; install % g x/y; state", "-m=600"), ("install % f n; owners", "-o=7 -g=7"),
                ("install % f g; state", "-t=d"), ("install % n x/y; state", "-d")],
    "jq": [("""echo '{"b":"x","a":[1]} "y" null' | jq % .""", ""), ("echo . > p; echo 1 | jq % p", "-f"),
           ("jq -n % '$v'", "'--arg=v 1' '--argjson=v 1' '--rawfile=v g'")],
    "ln": [("ln % f n; ln % f g; state", ""), ("ln -sf % g k; state", "-n -T"), ("ln -s % ../f; state", "-t=d")],
    "ls": [("ls % f g .s | sed \"s/ $(id -un) / U /;s/ $(id -u) / 0 /\" | tr -s ' '; ls % d/e | wc -l", ""),
           ("ls % d", "-p -F -R -d"), ("ls -A %", "--group-directories-first"), ("ls % | cat", "-A"),
           ("ls -go % f l | sed 's/^l.*/link/'", "-L --time-style"), ("seq 999 > n; ls -go % n | cut -c1-18", "-h"),
           ("ls % f g | wc -l", "-C"), ("ls % -r .s g f", "-S --sort")],
    "md5sum": [("md5sum f g > m; echo >> g; md5sum -c % m", ""), ("md5sum % f", "-b -t"),
               ("md5sum f > m; md5sum % m", "-c"), ("md5sum f g > m; rm g; md5sum -c % m", "--ignore-missing")],
    "mkdir": [("mkdir % n; mkdir % d; echo $?; state", "-m=700")],
    "mkfifo": [("mkfifo % n; state", "-m=600")],
    "mktemp": [("n=$(mktemp % aXXX); stat -c %F $n; echo ${n#$top} | sed 's/a.../_/'; mktemp % no/XXX 2>&1 | wc -l",
                "-p=d --tmpdir=d --suffix=.b")],
    "mv": [("mv % f g; mv % l n; state", ""), ("mv % f g; state", "-t=d"), ("mkdir n; mv % d n; state", "-T"),
           ("mv -i % f g; state", "-f")],
    "nl": [("nl % f", "-w=2 -s=: -v=5")],
    "od": [("od % g", "-t=x1 -N=1"), ("head -c 40 /dev/zero | od %", "-v")],
    "paste": [("paste % f g", "-d=,")],
    "readlink": [("for x in l g no no/no; do readlink % $x | sed 's,.*/,,'; done", "")],
    "realpath": [("for x in l no no/no; do realpath % $x 2>&1 | sed 's,.*/,,'; done", "")],
    "rm": [("mkdir n; rm % n; rm % g no; echo $?; rm % d/e; state", "")],
    "rmdir": [("mkdir -p n/m; rmdir % n/m; rmdir % d; echo $?; state", "")],
    "sed": [("sed % 's/0+/_/;2p;$d' f l; state", "-i=.old"), ("sed % f", "-e=1d -f=.s"),
            ("sed -i % 1d l; state", "--follow-symlinks")],
    "seq": [("seq % 10 -4 -3", "-s=: -f=%.1f")],
    "shuf": [("shuf % g | sort", ""), ("shuf % | sort", "-i=1-3"), ("shuf % f | wc -l", "-n=2")],
    "sort": [("(grep -v K f; echo ' z') | sort %; ls", "-k=2 -o=n -S=1M -T=. --parallel=1"),
             ("sort -k2 % f", "-t=: -s"), ("printf 'b\\0a\\nc\\0' | sort % | od -c", "-z"),
             ("printf '1M\\n2K\\n' | sort %", "-h")],
    "stat": [("stat -c %s % l", ""), ("stat % f l | grep -v '^[ A-Z]'", "-c=%s:%a:%F:%N --printf=%n"),
             ("stat % -c %T /proc | grep -c proc", "-f")],
    "tail": [("tail % f g; tail % g", "-n=2 -c=3 -s=1"), ("timeout 0.3 tail % g", "-f --follow -F"),
             ("timeout 0.3 tail -f % no", "--retry")],
 
            "tar": [("tar -cf a d/i; rm d/i; tar -xf a %; rm a; state; old",
                     "-C=d/e --strip-components=1 --exclude=i --warning=none"),
            ("tar % g | tar -t", "-c"), ("tar -c g > a; rm g; tar % < a; rm a; state", "-x -t"),
            ("tar -c % g > /dev/null; tar -tf a", "-f=a"), ("tar -c % g | gunzip | tar -t", "-z"),
            ("tar -c % l | tar -xC d; state", "-h"), ("chown 7 g; tar -c g | tar -xC d %; owners", "-o --same-owner"),
            ("tar -cf a g; echo c > g; tar -xf a %; cat g", "--skip-old-files --overwrite")],
    "tee": [("tee % g < f; state", "")],
    "touch": [("touch % n f; state; old", ""), ("touch % n; date -r n +%Y", "-d=@5 -t=202001020304 -r=g"),
              ("touch -a % f; old", "-m")],
    "tr": [("tr % 'a\\n' < f; tr % b xy < g | grep -c ^x", "")],
    "truncate": [("truncate -s -2 % n f; state", ""), ("truncate % f g; state", "-s=+3")],
    "uniq": [("uniq % f", "-f=1 -s=1 -w=0")],
    "wc": [("head -4 f | wc %", "")],
    "xargs": [("head -4 f | xargs % echo {} 2>&1", "-n=3 -L=2 -I={} -i={} -d=: -a=g -P=1"), ("xargs % echo a", "-r")],
    "xxd": [("xxd % f", "-c=4 -l=3")],
}
# It would set the clock of this machine.
NOT_COMPARED = {("date", "-s")}
# Their line gives the same without them: what they change needs a signal, a terminal, or another user than root.
SHOW_NO_EFFECT = {("tee", "-i"), ("ls", "-1"), ("cp", "-f")}
NEED_ROOT = {"chown", "install", "tar", "ls"}

# Other lines that must give what GNU's programs give.
LINES = [
    "head --lines 1 f", "sed 'b nowhere' f", "sed -n ':a;2ba2;p;:a2' f", "echo a,,b,c | awk -F ',*' '{print NF, $2}'",
    """v="it's" w=$'a\\nb'; set | grep '^[vw]='""", """v="it's a" sh -c 'eval "$(set | grep ^v=)"; echo "$v"'""",
    "tar cf a g; tar Cxf d a; rm a; state", "ln f n; tar -c f n | tar -xC d; state", "chgrp -v root f",
    "sed '0,/a/s//b/' f", "sed '0,/b/d' f", "sed 0d f", "date -d 'Mar  5 06:07:08 2031 GMT' +%s",
    "date -d 'Mar 05, 2031 06:07 UTC' +%s", "date -d 2031-03-05T06:07:08+02:30 +%s",
    "sed 's/\\x61/\\x41/' f", "date -d '2031-03-05 06:07 -0500' +%s",
    "tar cf a g; tar xf a g no", "tar cf a g d/e; tar xvf a --strip-components=1", "{ md5sum g; echo; } | md5sum -c",
    "echo $(md5sum < g | cut -c-32 | tr a-f A-F)'  g' | md5sum -c",
    "unlink f; state", "date never 2>&1", "date 99999999 2>&1", "date +%Y x 2>&1", "date -d @x 2>&1", "date -d @5 x",
    "printf a | diff g -; printf 'b' | diff g -; diff -u /dev/null g | tail -2", "diff g d; diff no g",
    "sed '2d;3s/b/B/;4s/ /  /;5d;9s/a/a /' f | diff f -",
    "seq 3000 > a; sed '7d;1500s/1/x/;$d' a > b; diff a b; diff -u a b | tail -n +3",
    "find . -perm -666 -type f -printf '%P %m %f %h %s\\n'", "find -L k -type f | sort", "find -H k -name i",
    "ln -s .. d/up; find -L d -name h | grep -c '^d/e/h'", "find . -regex '.*/[fg]+' -or -ipath './D/I' | sort",
    "find g -name no -frobnicate", "find f g -print -quit", "find g -exec false {} +", "find d -name e -delete",
    "find . -perm /111 -type d -readable | sort", "cd -P k; basename $PWD; cd ../k; basename $(pwd -P) ",
    "read -Z x; echo on $?", "set -o nonsense; echo on $?", "bash -o errexit -c 'false; echo no'",
    "bash +e -uc 'false; echo $0 $1' a b", "env -i -C d A=1 /usr/bin/env -0 | tr '\\0' :", "env -S 'echo a b' c",
    "timeout -k 0.1 0.1 bash -c 'trap \"\" TERM; while :; do sleep 0.1; done'",
    "timeout --preserve-status --signal=USR1 0.1 sleep 5", "compgen -W 'ab ac b' a", "command -V cd; command -- echo a",
    "sleep 7 & sleep 0.1; pgrep -c -P $BASHPID; p=$BASHPID; pgrep -aP $p sleep | cut -d' ' -f2-; ps -o comm= -p $!; "
    "kill -USR1 $!; wait $!",
]
