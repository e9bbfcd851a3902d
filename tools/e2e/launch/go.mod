module quorate.dev/launch

go 1.27
