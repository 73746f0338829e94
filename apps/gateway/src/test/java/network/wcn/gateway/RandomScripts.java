package network.wcn.gateway;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws random Lua programs from a grammar. Each evaluates some expressions, and returns their
 * values or errors as text.
 */
final class RandomScripts {
  private static final int EXPRESSIONS = 8;
  private static final int MAX_DEPTH = 7;
  private static final Pattern SYMBOL = Pattern.compile("\\$([a-zA-Z]+);?");

  /**
   * Leaves out what Redis does not define: the order of string keys, which differs between releases
   * of Valkey, and the sign of a NaN.
   */
  private static final String PRELUDE =
      """
      local function show(v, depth)
        if type(v) == 'string' then return '"' .. v:gsub('%-(nan)', '%1'):gsub('%-(NAN)', '%1') .. '"' end
        if type(v) == 'number' then return v ~= v and 'nan' or ('%.17g'):format(v) end
        if type(v) ~= 'table' then return type(v) == 'boolean' and tostring(v) or type(v) end
        if depth > 6 then return 'deep' end
        local parts = {}
        for k, e in pairs(v) do parts[#parts + 1] = show(k, depth + 1) .. '=' .. show(e, depth + 1) end
        table.sort(parts)
        return '{' .. table.concat(parts, ',') .. '}'
      end
      local function sorted(text)
        local bytes = {text:byte(1, -1)}
        table.sort(bytes)
        return string.char(unpack(bytes))
      end
      local results = {}
      local function add(...)
        local parts = {}
        for i = 1, select('#', ...) do parts[i] = show(select(i, ...), 0) end
        results[#results + 1] = table.concat(parts, ' ')
      end
      """;

  /**
   * A symbol and its alternatives, which " | " separates. Indented lines add alternatives. The
   * first one must not be recursive, because it is taken when an expression gets too deep.
   */
  private static final String GRAMMAR =
      """
      expression $number | $string | $tables | $tables | $patterns | $patterns | $formats | $json | $json | $binary | $control
      small 1 | 0 | 2 | 3 | 4 | 5 | 7 | 12 | 33 | -1 | -2 | -5
      digit 1 | 0 | 0 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 9
      digits $digit | $digit$digits | $digit$digit$digit$digits | $digit$digit$digit$digit$digit$digits
      decimal $digits | $digits.$digits | -$digits | $digit.$digits;e$small | $digits;e-$digit$digit | $digit;e$digit$digit$digit | 0.$digits
      literal $small | $small | $decimal | $decimal | 2^31 | -2^31 | 2^32 | 2^53 | 2^63 | -2^63 | 1e14 | 1e15 | 1/0 | -1/0 | 1/3 | 255 | 65536 | -129
      number $literal | $literal | $literal | ($number + $number) | ($number - $number) | ($number * $number) | ($number / $number)
        ($number % $number) | (- $number) | math.floor($number) | math.ceil($number) | math.fmod($number, $literal) | (#$text)
        math.max($number, $number) | math.modf($number) | math.frexp($number) | math.ldexp($number, $small) | math.sqrt($digits)
        tonumber($numeric) | ($numeric + 0) | tonumber($numeric, $base) | bit.band($number, $number) | bit.bxor($literal, $literal)
        bit.lshift($literal, $small) | bit.arshift($literal, $small) | bit.rol($literal, $small) | bit.bswap($literal)
      base 16 | 2 | 8 | 10 | 36 | 1
      numeric '$decimal' | '$decimal' | ' $decimal ' | '00$digits' | '0x$digits' | '$digits;f' | '+$digits.' | '.$digits' | '$digits;e' | '' | '-' | 'inf' | '-0' | '1.2.3'
      letter a | a | b | b | c | A | 1 | 0 | \\032 | . | ( | ) | % | - | / | " | \\n | \\t | \\000 | \\200 | \\255 | \\195\\169 | \\\\
      letters $letter | $letter$letters | $letter$letter$letters | $letter$letter$letter$letters
      text '$letters' | '$letters' | '$letters' | '' | $numeric | ('$letters'):rep($digit)
      position $small | $small | $small | $literal
      string $text | $text | ($string .. $string) | ($string .. $number) | tostring($number) | ($string):sub($position, $position)
        ($string):upper() | ($string):lower() | ($string):reverse() | ($string):rep($small) | string.char($digit$digit, $small)
        bit.tohex($number, $small) | table.concat({($string):byte($position, $position)}, ' ') | tostring($text < $text)
        redis.sha1hex($text) | redis.call('echo', $literal)
      index $small | $small | $digit | $digit$digit | 1.5 | 2^40
      key $index | $text | 'k$digit'
      scalar $small | $literal | $text | $text | $numeric | true | false
      value $scalar | $scalar | $scalar | $table
      list $value | $value, $list | $value, $value, $list
      fields k$digit = $value | k$digit = $value, $fields | [$key] = $value, $fields
      array {} | {$list} | {$list} | {$list, nil, $list} | {[$index] = $scalar, $list}
      table {} | $array | $array | {$fields} | {$fields} | {$list, $fields}
      step t[$index] = $scalar | t[$index] = $scalar | t[$index] = nil | t[#t + 1] = $value | t[#t] = nil | table.insert(t, $scalar)
        table.insert(t, $digit, $scalar) | table.remove(t) | table.remove(t, $small) | for i = 1, $digit$digit do t[i] = i end
        for i = $digit$digit, 1, -$digit - 1 do t[i] = nil end
        for k in pairs(t) do t[k] = $numeric end | for k, v in pairs(t) do if type(v) == 'number' then t[k] = nil end end
        pcall(table.sort, t) | pcall(table.sort, t, function(a, b) return #type(a) < #type(b) end)
      steps $step | $step $step $steps | $step $step $step $steps
      tables (function(t) $steps return t, table.maxn(t), $query end)($array)
        (function(t) $changes return t end)($table)
      change t[$key] = $scalar | t[$key] = nil | for i = 1, $digit$digit do t['k' .. i] = i end | for i = 1, $digit$digit do t['k' .. i] = nil end
        for k in pairs(t) do t[k] = $numeric end | for k, v in pairs(t) do if type(v) == 'number' then t[k] = nil end end
      changes $change | $change $change $changes
      query #t | unpack(t) | unpack(t, $small, $small) | next(t) | pcall(table.concat, t, ',') | select($small, unpack(t))
      class a | b | . | . | %a | %d | %s | %w | %p | %u | %z | %W | %. | %( | [ab] | [^a] | [a-c1] | [%d.] | \\200
      item $class | $class | $class* | $class+ | $class- | $class? | ($items) | () | %b() | %f[%w] | %1 | $broken
      broken a | [ | % | ( | ) | %f | %b(
      items $item | $item | $item$items
      pattern '$items' | '$items' | '^$items' | '$items$dollar'
      replacement '<%0>' | '%1%1' | '%2' | '%%' | '' | '%' | {a = 'x', b = false, ['1'] = 2} | string.upper | function() end
      patterns ($text):find($pattern) | ($text):find($pattern, $position) | ($text):find($text, $position, true) | ($text):match($pattern)
        ($text):gsub($pattern, $replacement) | ($text):gsub($pattern, $replacement, $small)
        (function(t) for a, b in ($text):gmatch($pattern) do t[#t + 1] = {a, b} end return t end)({})
      flags % | % | %- | %+ | %0 | %# | %$digit | %0$digit | %-$digit$digit | %.$digit | %$digit.$digit | %.$digit$digit
      integer d | d | i | x | X | o | u | c
      float f | f | e | E | g | g | G
      formats ('$flags$integer'):format($literal) | ('$flags$float'):format($number) | ('$flags$float'):format($literal)
        ('$flags;s'):format($scalar) | ('%q'):format($text) | ('%s$letter%%'):format($literal) | tostring($literal), $literal .. ''
      character a | b | \\\\n | \\\\" | \\\\/ | \\\\u00e9 | \\\\ud83d\\\\ude00 | \\\\ud83d | \\\\u0000 | \\\\x | \\t | \\200 | $digit
      element $decimal | $decimal | "$character$character" | "$digits" | true | null | [$elements] | {$members} | [] | {} | $lenient
      lenient NaN | Infinity | -Infinity | nan | 0$digits | +1 | 0x1F | 1. | .5 | tru | [1,] | \\032
      elements $element | $element,$elements | $element , $elements
      members "k$digit":$element | "k$digit":$element,$members | "$character":$element,$members
      flat {$scalar} | {$scalar, $scalar, {$scalar}} | {k1 = $scalar} | {[$index] = $scalar} | {$scalar, nil, $scalar}
      json cjson.encode($scalar) | cjson.encode($flat) | cjson.decode('$element') | cjson.decode('{$members}')
        sorted(cjson.encode(cjson.decode('[$elements]'))) | cjson.decode(select(2, pcall(cjson.encode, $flat)))
        (function(t) t.k$digit = $numeric return sorted(cjson.encode(t)) end)(cjson.decode('{$members}'))
        (function(json) json.encode_number_precision($small) json.encode_sparse_array(true) return json.encode($flat) end)(cjson.new())
      byte \\1 | \\0 | \\127 | \\129 | \\146 | \\162 | \\192 | \\193 | \\195 | \\196 | \\203 | \\204 | \\205 | \\207 | \\208 | \\210 | \\217 | \\220 | \\222 | \\255
      bytes $byte | $byte$bytes | $byte$byte$byte$bytes | $byte$byte$byte$byte$byte$byte$bytes
      field b | B | h | H | i | I | i3 | I3 | i6 | I7 | i8 | I0 | l | L | T | f | d | x | s | c$digit | Bc0 | < | > | > | !$digit | ! | \\032 | q
      layout $field | $field$layout | $field$field$layout
      binary cmsgpack.pack($flat, $scalar) | sorted(cmsgpack.pack($list)) | cmsgpack.pack($literal) | cmsgpack.unpack(cmsgpack.pack($list)) | cmsgpack.unpack('$bytes')
        cmsgpack.unpack_one('$bytes', $small) | cmsgpack.unpack_limit(cmsgpack.pack($flat, $scalar, $flat), $small, $digit)
        struct.pack('$layout', $literal, $literal, $literal, $small, $text) | struct.unpack('$layout', '$bytes$bytes')
        struct.unpack('$layout', '$bytes$bytes', $small) | struct.size('$layout')
      control coroutine.resume(coroutine.create(function(a) coroutine.yield(a, $scalar) end), $scalar)
        coroutine.wrap(function() return (select(2, pcall(error, $value))) end)() | xpcall(function() return $scalar + $scalar end, type)
        loadstring('return $decimal, ...')($scalar) | loadstring($text) | (function(...) return arg, select('#', ...) end)($list)
        'a' .. setmetatable({}, {__concat = function(a, b) return type(a) end}) .. $text .. $literal | $scalar < $scalar
        (function() math.randomseed($small) return math.random(), math.random($small), math.random($small, 99) end)()
      """;

  private static final Map<String, List<String>> RULES = rules();

  private final SplittableRandom random;

  RandomScripts(long seed) {
    this.random = new SplittableRandom(seed);
  }

  private static Map<String, List<String>> rules() {
    Map<String, List<String>> rules = new HashMap<>(Map.of("dollar", List.of("$")));
    for (String rule : GRAMMAR.strip().replace("\n  ", " | ").lines().toList()) {
      String[] symbolAndRest = rule.split(" ", 2);
      rules.put(symbolAndRest[0], List.of(symbolAndRest[1].split(" \\| ", -1)));
    }
    return rules;
  }

  /** Returns the expressions of the next program. */
  List<String> draw() {
    return Stream.generate(() -> expand("expression", 0)).limit(EXPRESSIONS).toList();
  }

  static String programOf(List<String> expressions) {
    return expressions.stream()
        .map(expression -> "add(pcall(function() return " + expression + " end))\n")
        .collect(Collectors.joining("", PRELUDE, "return results"));
  }

  private String expand(String symbol, int depth) {
    List<String> alternatives = Objects.requireNonNull(RULES.get(symbol), symbol);
    String chosen = alternatives.get(depth > MAX_DEPTH ? 0 : random.nextInt(alternatives.size()));
    return SYMBOL
        .matcher(chosen)
        .replaceAll(match -> Matcher.quoteReplacement(expand(match.group(1), depth + 1)));
  }
}
