/** The shells that completion supports. */
export type Shell = 'bash' | 'fish' | 'powershell' | 'zsh';

/** The script that adds completion for a tool to a shell. It asks the tool itself, so it never goes out of date. */
export function completionScript(shell: Shell, tool: string, withDescriptions: boolean): string {
  return { bash, fish, powershell, zsh }[shell](tool, withDescriptions);
}

function bash(tool: string): string {
  // Bash also splits words at `=` and `:`. The tool gets whole words, and bash only the part after the last separator.
  return `# Completion of ${tool} for bash.
_${tool}() {
  local typed=\${COMP_LINE:0:COMP_POINT} current=\${COMP_WORDS[COMP_CWORD]} start='' line text quoted
  local -a words
  read -ra words <<<"$typed"
  [[ $typed == *[[:space:]] ]] && words+=('')
  local last=\${words[\${#words[@]}-1]}
  [[ $current == [=:] ]] && current=''
  [[ $last == *"$current" ]] && start=\${last%"$current"}
  COMPREPLY=()
  while IFS= read -r line; do
    text=\${line%%$'\\t'*}
    printf -v quoted %q "\${text#"$start"}"
    COMPREPLY+=("$quoted")
  done < <("\${words[0]}" __complete -- "\${words[@]:1}" 2>/dev/null)
  # A key goes on after a slash.
  [[ \${#COMPREPLY[@]} == 1 && \${COMPREPLY[0]} == */ ]] && compopt -o nospace 2>/dev/null
}
complete -o default -F _${tool} ${tool}
`;
}

function zsh(tool: string, withDescriptions: boolean): string {
  const text = `\${text//:/\\\\:}`;
  const entry = withDescriptions ? `"${text}\${description:+:$description}"` : `"${text}"`;
  return `#compdef ${tool}
# Completion of ${tool} for zsh.
_${tool}() {
  local line text description
  local -a entries folders
  while IFS= read -r line; do
    text=\${line%%$'\\t'*} description=\${line#*$'\\t'}
    # A key goes on after a slash.
    if [[ $text == */ ]]; then folders+=("$text"); else entries+=(${entry}); fi
  done < <("\${words[1]}" __complete -- "\${(@)words[2,CURRENT]}" 2>/dev/null)
  if (( \${#entries} + \${#folders} )); then
    (( \${#folders} )) && compadd -S '' -- $folders
    (( \${#entries} )) && _describe '${tool}' entries
  else
    _files
  fi
}
compdef _${tool} ${tool}
`;
}

function fish(tool: string, withDescriptions: boolean): string {
  const filter = withDescriptions ? '' : ' | string split -f1 \\t';
  // If the tool has no suggestions, files are offered.
  return `# Completion of ${tool} for fish.
function __${tool}_find
  set -l words (commandline -opc)
  set -l current (commandline -ct)
  set -g __${tool}_found (command $words[1] __complete -- $words[2..-1] "$current" 2>/dev/null${filter})
  test (count $__${tool}_found) -gt 0
end
complete -c ${tool} -f -n __${tool}_find -a '$__${tool}_found'
`;
}

function powershell(tool: string): string {
  return `# Completion of ${tool} for PowerShell.
Register-ArgumentCompleter -Native -CommandName ${tool} -ScriptBlock {
  param($word, $ast, $position)
  $words = @($ast.CommandElements | Select-Object -Skip 1 | ForEach-Object { "$_" })
  if ($word -eq '') { $words += '' }
  & ${tool} __complete '--' @words 2>$null | ForEach-Object {
    $text, $description = $_ -split "\`t", 2
    if (-not $description) { $description = $text }
    $typed = $text
    if ($text -cnotmatch '^[\\w/-][\\w./:=-]*$') {
      $typed = "'" + [System.Management.Automation.Language.CodeGeneration]::EscapeSingleQuotedStringContent($text) + "'"
    }
    [System.Management.Automation.CompletionResult]::new($typed, $text, 'ParameterValue', $description)
  }
}
`;
}
