"""Each option that --help lists for a file or text command, beside GNU's program on this machine. KUBELOOP names ours."""
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home  # noqa: E402

FILES = r"""export LC_ALL=C TZ=UTC; umask 022
fresh() { cd "$(mktemp -d)"; printf 'a 10:x\nA 10:x\nb 10:x\nb 10:x\n\n\n 2K\tab\001\n10\n9:a.\na\n' > f; echo b > g
  mkdir -p d/e; cp f d/e/h; echo a > d/i; echo 1d > .s; ln -s f l; touch -d @100 f; touch -d @200 g; touch -d @300 .s; }
state() { for x in $(find . | sort); do stat -c '%n %a' $x; [ -f $x ] && md5sum < $x; done | md5sum; }
"""
# A command, with % for the option, and the value of each option that needs one, by its first spelling.
USES = [
    ("awk % '{print $1 v}' f", "-F : -v v=1"), ("echo '{print $2}' > p; awk % f", "-f p"),
    ("echo YWJjZGVm | base64 %", "-w 4"), ("basename % d/a.c b.c", "-s .c"), ("cat % f", ""),
    ("chmod % go-r d >/dev/null", ""), ("cmp % f g", ""),
    ("cp % f g; cp % d n; cp % l m; cp % f d", "--no-preserve links"), ("cp % f g", "-t d"),
    ("mv % f g; mv % l n", ""), ("mv % f g", "-t d"),
    ("cut -d: -f2,3 % f", "-d : --output-delimiter +"), ("cut % f", "-f 2 -c 2-3 -b 1"),
    ("date -d @100000 %", "--rfc-3339 seconds"), ("date %", "-d @5 -r g"),
    ("diff % g d/i | grep -v '^\\(---\\|+++\\|@@\\) '; diff % f l", ""), ("fold % f", "-w 3"),
    ("grep % 'a\\|b.' f g; grep % a. f; grep % a d/e", "-m 1"), ("grep % K f", "-A 1 -B 1 -C 1"),
    ("grep % f", "-e b -f g"), ("grep -r % a d | sort", "--include h --exclude h --exclude-dir e"),
    ("head % f g; head % g", "-n 2 -c 3"), ("timeout 0.3 tail % f g | cat", "-n 2 -c 3 -s 1"),
    ("ln % f n; ln % f g", ""), ("ls % f g .s | sed 's/.* 1970//' | xargs; ls % d/e | wc -l", ""),
    ("md5sum f g > m; echo >> g; md5sum % m | head -0; md5sum -c % m", ""), ("mkdir % n; mkdir % d", "-m 700"),
    ("nl % f", "-b a -w 2 -s : -v 5"), ("od % g", "-A n -t x1 -N 1"), ("paste % f g", "-d ,"),
    ("for x in l no no/no; do readlink % $x | sed 's,.*/,,'; done", ""),
    ("mkdir n; rm % n; rm % g no; rm % d/e", ""), ("rmdir % d", ""),
    ("sed % 's/0+/_/;2p' f", ""), ("sed % f", "-e 1d -f .s"),
    ("grep -v K f | sort %", "-k 2 -t : -o n"), ("stat -c %s % l", ""), ("stat % f", "-c %s --printf %n"),
    ("tee % g < f", ""), ("touch % n", ""), ("touch % n; date -r n", "-d @5 -t 202001020304 -r g"),
    ("tr % 'a\\n' < f; tr % b xy < g | grep -c ^x", ""), ("truncate % f", "-s 3"),
    ("uniq % f", "-f 1 -s 1 -w 1"), ("head -4 f | wc %", ""), ("head -4 f | xargs % echo {}", "-n 3 -L 2 -I {} -d : -P 1")]
NOT_COMPARED = {("date", "-s"), ("awk", "-W")}  # one would set this machine's clock; the other differs between awks
REGEX_PARTS = ["a", "b", ".", r"\d", r"\D", r"[\d.]", r"[^a\s]", "[a-c]", "(a|ab)", "(?:b|1)", "(?i:A)", "(?<n{}>b)"]
REGEX_CONDITIONS = ["(?=b)", "(?!a)", "(?<=a)", "(?<!b1)", r"\b", "|", "$"]


def perl_expression(rng):
    parts = [rng.choice(REGEX_PARTS).format(i) + rng.choice(["", "", "+", "*", "?", "+?", "*?", "{1,2}"])
             + rng.choice(REGEX_CONDITIONS + [""] * 12) for i in range(rng.randint(1, 3))]
    return rng.choice(["", "", r"a\K"]) + "".join(parts) + rng.choice(["b", "1", "a"])


class BesideGnu(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        root = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).parent)
        cls.home = Home(root)
        cls.addClassCleanup(cls.home.remove_clusters)
        cls.home.create_cluster("gnu", "--nodes=1")

    def ours(self, script):
        return self.home.ssh("gnu", "node-1", script)

    def compare(self, lines):
        script = FILES + "".join(f"({line}) 2>/dev/null </dev/null; echo ====\n" for line in lines)
        real = subprocess.check_output(["bash", "-c", script], text=True, env={**os.environ, "TMPDIR": self.home.root})
        for line, ours, wanted in zip([*lines, ""], self.ours(script).split("===="), real.split("===="), strict=True):
            with self.subTest(line):
                self.assertEqual(ours, wanted)

    def test_each_spelling_of_each_option(self):
        declared, compared = set(), set(NOT_COMPARED)
        for command, text in USES:
            program = re.search(r"(\w+)(?: -\S+(?: [@%]\w+)?)* %(?!\w)", command)[1]
            values, lines = dict(zip(text.split()[::2], text.split()[1::2], strict=True)), []
            for row in self.ours(f"{program} --help").splitlines()[2:]:
                spellings = re.findall(r"(?<= )-[-\w]+", row)
                key = (program, spellings[0])
                declared.add(key)
                if key in compared or (" VALUE" in row and key[1] not in values):
                    continue
                compared.add(key)
                lines += [re.sub(r"%(?!\w)", f"{one} {values.get(key[1], '')}", command) for one in spellings]
            self.compare([f"fresh; {line}; echo $?; state" for line in lines])
        print(len(declared - NOT_COMPARED), "options")
        self.assertEqual(declared, compared)

    def test_any_other_option_is_refused(self):
        for line in ("wc --files0-from=f", "sort -M", "cp -l a b", "crictl ps --last 1", "systemctl enable --nwo x"):
            self.assertRegex(self.ours(f"{line} 2>&1; echo $?"), "not simulated.*\n2\n")

    def test_generated_expressions_of_perl(self):
        rng = random.Random(1)
        text = " ".join("".join(rng.choices("aabbA1.", k=9)) for _ in range(8))
        self.compare([f"printf '%s\\n' {text} | grep -noP '{perl_expression(rng)}'" for _ in range(300)])


if __name__ == "__main__":
    suite.main()
