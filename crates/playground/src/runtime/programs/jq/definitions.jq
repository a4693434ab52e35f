# These hide the functions of jaq that read the real machine.
def env: $ENV;
def now: $__now;
def localtime: gmtime;
def strflocaltime($format): strftime($format);
def strptime($format): _strptime($format) | fromdate | gmtime;

# jaq's versions of these differ from jq 1.7. An alias such as `_tojson` keeps jaq's callable.
def _tojson: tojson;
def tojson: _normalize | _tojson;
def tostring: "\(_normalize)";
def @json: tojson;
def @text: tostring;
def @base64d: tostring | rtrimstr("\n") | . + "==="[:3 - (length + 3) % 4] | decode_base64;
def todate: floor | todateiso8601;
def todateiso8601: todate;
def join($separator):
  [.[] | if . == null then "" elif . < [] then tostring end]
  | reduce .[1:][] as $item ("" + .[0]; . + $separator + $item);
def ltrimstr($s): if isstring and startswith($s) then .[$s | length:] end;
def rtrimstr($s): if isstring and endswith($s) then .[:length - ($s | length)] end;
def tonumber:
  (numbers // ([try fromjson catch null] | select(length == 1)[0] | numbers))
  // error("\(tojson) cannot be parsed as a number");
def from_entries:
  map({
    (.key // .Key // .name // .Name | strings // error("Cannot use \(type) as object key")):
    (if has("value") then .value else .Value end)
  }) | add + {};
def with_entries(f): to_entries | map(f) | from_entries;
def _indices($x): indices($x);
def indices($x): if . != null then _indices($x) end;
def index($x): indices($x)[0];
def rindex($x): indices($x)[-1];
def reverse: [.[length - 1 - range(length)]];
def last(f): reduce f as $item (null; $item);
def setpath($path; $value):
  if $path == [] then $value
  else
    if $path[0] | isnumber then . + [range(length; $path[0] + 1) | null] else . // {} end
    | .[$path[0]] |= setpath($path[1:]; $value)
  end;
def pick(f): reduce path_value(f) as [$path, $value] (null; setpath($path; $value));
def delpaths($paths):
  reduce ($paths | unique | reverse[]) as $path (.;
    if $path == [] then null
    elif getpath($path[:-1]) == null then .
    else getpath($path[:-1]) |=
      if isobject then with_entries(select(.key != $path[-1])) else .[$path[-1]]? |= empty end
    end);
def del(f): delpaths([path(f)]);
def debug(messages): (messages | "\(["DEBUG:", .] | tojson)\n" | stderr_empty), .;
def debug: debug(.);
def halt_error($code): (strings // tojson + "\n" | stderr_empty), halt($code);
def halt_error: halt_error(5);

# jaq lacks these.
def input: first(inputs, error("No more inputs"));
def _row($separator; quote):
  if isarray and all(. < []) then map(if isstring then quote end) | join($separator)
  else error("\(tojson) is not valid as a row") end;
def _replace($old; $new): split($old) | join($new);
def @csv: _row(","; "\"" + _replace("\""; "\"\"") + "\"");
def @tsv:
  _row("\t"; _replace("\\"; "\\\\") | _replace("\t"; "\\t") | _replace("\n"; "\\n") | _replace("\r"; "\\r"));
def IN(values): any(values == .; .);
def IN(source; values): any(source == values; .);
def INDEX(rows; key): reduce rows as $row ({}; .[$row | key | tostring] = $row);
def INDEX(key): INDEX(.[]; key);
